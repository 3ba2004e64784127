# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# A step with custom task files (mailops_exchange_step_tasks). They find the step in exchange_roll_step, and can include
# the collection's own file for it. Ansible's own setting decides whether their results are hidden.

- name: Announce that the run will send no heartbeat for a while
  ansible.builtin.include_tasks: lock_check.yml
  vars:
    exchange_roll_silent: true

# Each item holds the host's whole list, as in hook.yml.
- name: Run the custom tasks for this step
  ansible.builtin.include_tasks:
    file: "{{ exchange_roll_own_step_file | mailops.exchange.control_file('mailops_exchange_step_tasks') }}"
    apply:
      no_log: "{{ lookup('ansible.builtin.config', 'DEFAULT_NO_LOG') }}"
      ignore_unreachable: "{{ (inventory_hostname | mailops.exchange.unreachable_task is not none) | int }}"
      when: not inventory_hostname | mailops.exchange.unreachable_task
  vars:
    exchange_roll_own_step_files: "{{ [exchange_roll_step_tasks[exchange_roll_step.step]] | flatten if exchange_roll_steps | length > 0 else [] }}"
    exchange_roll_own_step_file: "{{ exchange_roll_own_step_item[0] }}"
  loop: "{{ exchange_roll_own_step_files | product([exchange_roll_own_step_files]) | map('list') | list }}"
  loop_control:
    loop_var: exchange_roll_own_step_item
    label: "{{ exchange_roll_step.step }}: {{ exchange_roll_own_step_file }}"

# Ansible would run no rescue for an unreachable host, also if only the task's delegate is.
- name: Fail if a custom task was unreachable
  ansible.builtin.fail:
    msg: "{{ inventory_hostname | mailops.exchange.unreachable_task }}"
  when: inventory_hostname | mailops.exchange.unreachable_task is ansible.builtin.truthy

- name: Check that this run still has the lock
  ansible.builtin.include_tasks: lock_check.yml

# When the role continues, its skipped task overwrites the result.
- name: Record that the version has been checked
  ansible.builtin.set_fact:
    exchange_roll_version_checked: true
  when: exchange_roll_verified is defined and exchange_roll_verified is not skipped
