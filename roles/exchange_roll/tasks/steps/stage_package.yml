# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Copies the packages of the updates to the server, and installs nothing. An update that consists of task files (its
# step has `tasks`) has no package, and runs its own preparation instead.
# prepare.yml and run/late_copies.yml include this file before the server's update.
# Parameters: exchange_roll_steps (from the plan). A step's `object` is the update.

- name: Copy the packages to the server
  mailops.exchange.update_package:
    update: "{{ item.object }}"
    verify: "{{ exchange_roll_verify_package }}"
    step: "{{ item }}"
  loop: "{{ exchange_roll_steps | rejectattr('tasks', 'defined') | list }}"
  loop_control:
    label: "{{ item.object }}"
    break_when: exchange_roll_result is failed
  register: exchange_roll_result
  when: not exchange_roll_postponed # Postponed: the maintenance window has ended before this server's update began.

# The loop is over update names, because Ansible runs an include in parallel only for hosts with equal items.
- name: Prepare the updates that are task files
  ansible.builtin.include_role:
    name: mailops.exchange.update_tasks
    rolespec_validate: false
  vars:
    exchange_roll_step: "{{ exchange_roll_steps | selectattr('object', 'eq', exchange_roll_update_key) | first }}"
  loop: >-
    {{ [] if exchange_roll_postponed
       else exchange_roll_steps | selectattr('tasks', 'defined') | map(attribute='object') | list }}
  loop_control:
    loop_var: exchange_roll_update_key
