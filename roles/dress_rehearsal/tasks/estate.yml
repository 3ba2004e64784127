# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Writes what the preflight checks have read into a model of the servers (estate.yml). The collection's simulator
# rehearses the update on that model.

- name: Write a model of the servers
  mailops.exchange.estate_file:
    path: "{{ dress_rehearsal_folder }}/estate.yml"
    updates: "{{ preflight_updates }}"
    hosts: "{{ preflight_observed }}"
    controllers: "{{ preflight_observed_controllers }}"
    directory: "{{ exchange_roll_directory_info.directory | default(omit) }}"
    organization: >-
      {{ preflight_organization.organization
         | default({})
         | combine({'routes': exchange_roll_layout.routes | default(none)}) }}
    dags: "{{ exchange_roll_layout.dags | default(omit, true) }}"
    gates: "{{ preflight_judged.gates | default([]) }}" # The results of the preflight checks
  register: dress_rehearsal_estate
  run_once: true
  check_mode: false # This only writes to the control node.
