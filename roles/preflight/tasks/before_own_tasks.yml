# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# An interrupted run may have left servers out of service. This file returns them to service, because the tasks of a
# user's own play expect working servers. The playbook start_run runs it before the plan is made, if such a play follows.

- name: Change nothing in check mode
  ansible.builtin.meta: end_play
  when: exchange_roll_check_mode

- name: Read the server
  block:
    - name: Log on, and read the server
      ansible.builtin.import_role:
        name: mailops.exchange.exchange_roll
        tasks_from: facts
        rolespec_validate: false
      vars:
        exchange_roll_lookback: "{{ preflight_lookback }}" # Hours of the event log to search for backups

  rescue:
    - name: Report the error, and let the preflight checks decide whether the run continues
      ansible.builtin.debug:
        msg: >-
          {{ inventory_hostname }}: {{ exchange_roll_failure }} The preflight checks decide whether the run continues.

- name: Return interrupted servers to service
  ansible.builtin.import_tasks: early_return.yml

# An interrupted server may be fully updated, but the user's tasks that follow the update have yet to run for it.
- name: Record the interrupted servers # noqa: var-naming[no-role-prefix]
  ansible.builtin.set_fact:
    exchange_roll_interrupted_servers: "{{ exchange_roll_survey.to_return }}"
  delegate_to: localhost
  delegate_facts: true
  run_once: true
