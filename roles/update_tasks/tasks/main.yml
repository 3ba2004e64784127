# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Runs one planned step (exchange_roll_step) of an update that is a task file instead of a package, such as
# windows-updates. The module returns the file to run in `next`. In check mode it returns none.

- name: Begin the step
  mailops.exchange.update_tasks:
    update: "{{ exchange_roll_step.object }}"
    step: "{{ exchange_roll_step }}"
  register: update_tasks_result

- name: Run the tasks of the update
  block:
    - name: Run the tasks of the update
      ansible.builtin.include_tasks: round.yml
      vars:
        update_tasks_key: "{{ exchange_roll_step.object }}"
      when: update_tasks_result.next is defined

  # After a failure, too, the server gets the restart that Windows asks for.
  always:
    - name: Record whether a restart has to follow # noqa: var-naming[no-role-prefix]
      ansible.builtin.set_fact:
        exchange_roll_installed: "{{ update_tasks_result }}" # The restart step reads this fact.
      when: exchange_roll_step.step == 'install_update' # The other step, stage_package, only prepares the update.
