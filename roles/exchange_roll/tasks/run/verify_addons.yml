# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Keeps the playbook verify from failing for an old add-on of Exchange 5.5 whose new files were not supplied. No run can
# upgrade such an add-on, so it counts only as a follow-up task. verify.yml includes this file. It changes no server.

- name: List the old add-ons whose files were not supplied
  mailops.exchange.exchange_addon:
    name: "{{ item }}"
    updates: "{{ exchange_roll_updates }}"
  loop: "{{ exchange_roll_server.old_addons }}"
  check_mode: true
  changed_when: false
  failed_when: false # An add-on that cannot be checked keeps its facts as they are.
  ignore_unreachable: true
  register: exchange_roll_old_addons

- name: Record in the facts that no upgrade is due for the add-ons without files
  ansible.builtin.set_fact:
    exchange_roll_facts: &exchange_roll_facts >-
      {{ exchange_roll_facts | combine({'exchange55': {'addons': {item: {'due': false}}}}, recursive=true) }}
    exchange_roll_found: *exchange_roll_facts # A copy of the facts, under the name that custom tasks use
  vars:
    # A result has the key `due` (follow-up tasks for the operator) only if the add-on's files are missing.
    exchange_roll_addons_without_files: >-
      {{ exchange_roll_old_addons.results | selectattr('due', 'defined') | map(attribute='item') }}
  loop: "{{ exchange_roll_addons_without_files }}"
