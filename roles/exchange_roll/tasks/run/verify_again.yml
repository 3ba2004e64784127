# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Repeats the step verify_host for a server that an earlier run has updated but not verified. The new plan no
# longer has that step. before_server.yml, after_server.yml and the role exchange_recovery use this file.
# Parameters: exchange_roll_read_only (true in the playbook verify, which runs no custom tasks in place of a step).

- name: Fail if Exchange's file versions do not match the registry, or a read-only run would need custom tasks
  ansible.builtin.fail:
    msg: "{{ exchange_roll_verification_failure }}"
  vars:
    exchange_roll_custom_verification_cannot_run: >-
      {{ 'verify_host' in exchange_roll_step_tasks and exchange_roll_read_only | default(false) }}
    # The problem and its remedy, or empty if the server passes
    exchange_roll_verification_failure: >-
      {{ inventory_hostname | mailops.exchange.verification_failure(
           exchange_roll_facts,
           omits_custom_tasks=exchange_roll_custom_verification_cannot_run) }}
  when: exchange_roll_verification_failure | length > 0

- name: Run the custom tasks that replace the step verify_host
  ansible.builtin.include_role:
    name: mailops.exchange.exchange_roll
    tasks_from: custom_step
    rolespec_validate: false
  vars:
    exchange_roll_steps:
      - "{{ exchange_roll_checks.step }}" # The step verify_host
  when: "'verify_host' in exchange_roll_step_tasks"
