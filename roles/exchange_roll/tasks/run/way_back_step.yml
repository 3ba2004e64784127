# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Runs the custom tasks that replace one step (mailops_exchange_step_tasks), if there are any, while a server returns to
# service outside of its plan. Their failure must not keep the server out of service, so it is only reported.
# The other run/way_back*.yml files include this file right before the collection's original task for the step.
# Parameters: exchange_roll_step (its key `step` is the name, such as start_services).

- name: Run the custom tasks for this step
  vars:
    exchange_roll_return_step_is_replaced: "{{ exchange_roll_step.step in exchange_roll_return_custom }}"
  block:
    - name: Run the custom tasks for this step
      ansible.builtin.include_role:
        name: mailops.exchange.exchange_roll
        tasks_from: custom_step
        rolespec_validate: false
      when: exchange_roll_return_step_is_replaced

    - name: Record for the including file that the custom tasks have completed this step
      ansible.builtin.set_fact:
        exchange_roll_way: "{{ exchange_roll_way | default({}) | combine({exchange_roll_step.step: true}) }}"
      when: exchange_roll_return_step_is_replaced

  rescue:
    - name: Report that the custom tasks have failed
      ansible.builtin.debug:
        msg: >-
          {{ inventory_hostname }}: Your tasks for the step {{ exchange_roll_step.step }} have failed,
          so the run has used the original step. Complete their work. {{ exchange_roll_failure }}
      vars:
        follow_up_task: true
        replaces_failure: true # The change record lists this message instead of the failure.
