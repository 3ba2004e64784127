# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Repeats the step verify_host for a server that an earlier run has updated but not verified. The new plan no
# longer has that step. before_server.yml, after_server.yml and the role exchange_recovery use this file.
# Parameters: exchange_roll_read_only (true in the playbook verify, which runs no custom tasks in place of a step).

- name: Evaluate the file versions, and in a read-only run the saved result of the custom tasks
  vars:
    exchange_roll_custom_verification_cannot_run: >-
      {{ 'verify_host' in exchange_roll_step_tasks and exchange_roll_read_only | default(false) }}
    exchange_roll_verification: >-
      {{ inventory_hostname | mailops.exchange.repeated_verification(
           exchange_roll_facts,
           omits_custom_tasks=exchange_roll_custom_verification_cannot_run) }}
  block:
    - name: Fail if the server does not pass verify_host
      ansible.builtin.fail:
        msg: "{{ exchange_roll_verification.failure }}"
      when: exchange_roll_verification.failure is defined

    - name: Warn that the custom tasks have no result
      ansible.builtin.debug:
        msg: "{{ exchange_roll_verification.warning }}"
      vars:
        follow_up_task: true
      when: exchange_roll_verification.warning is defined

- name: Run the custom tasks that replace the step verify_host, unless they have passed
  ansible.builtin.include_role:
    name: mailops.exchange.exchange_roll
    tasks_from: custom_step
    rolespec_validate: false
  vars:
    exchange_roll_steps:
      - "{{ exchange_roll_checks.step }}" # The step verify_host
  when:
    - "'verify_host' in exchange_roll_step_tasks"
    - exchange_roll_facts.unwell.custom_result | default('') != 'passed'
    - not exchange_roll_read_only | default(false)
