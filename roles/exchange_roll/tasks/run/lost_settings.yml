# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Refuses a run that has lost a restriction, such as its maintenance window. Only the servers show whether it is a
# rerun, and who has no mail.

- name: Read the server
  ansible.builtin.import_tasks: ../facts.yml
  vars:
    exchange_roll_only_state: true
  ignore_errors: true # The refusal does not depend on it.
  ignore_unreachable: true

- name: Check that no restriction is lost
  mailops.exchange.settings:
    hosts: "{{ ansible_play_hosts_all }}"
    after_reading: true
  delegate_to: localhost
  run_once: true
