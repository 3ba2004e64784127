# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Takes a front-end out of its pool again, because the operator has reported its Setup as failed after it had rejoined.
# cleanup.yml includes this file only if a confirmed member serves. A failure is only reported.

- name: Take a front-end whose Setup has failed out of its pool
  block:
    - name: Check that this run still has the lock
      ansible.builtin.import_tasks: ../lock_check.yml

    - name: Take the front-end out of the pool (nlb_node, or custom tasks)
      ansible.builtin.include_role:
        name: mailops.exchange.exchange_roll
        tasks_from: "{{ exchange_roll_step_file }}" # steps/leave_rotation.yml, or your replacement
        rolespec_validate: false
      vars:
        # The plan has no step for this, so one is built. exchange_roll_put_back adds the host and the reason.
        exchange_roll_steps:
          - >-
            {{ exchange_roll_put_back | combine({
                 'step': 'leave_rotation',
                 'object': exchange_roll_load_balanced,
                 'before': {'rotation': 'in'}}) }}

  rescue:
    - name: Report that the front-end is still in the pool
      ansible.builtin.debug:
        msg: >-
          {{ inventory_hostname }}: Take it out of the pool {{ exchange_roll_load_balanced }}, because its Setup has
          failed. The run could not: {{ exchange_roll_failure }}
      vars:
        follow_up_task: true
