# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Runs your own task files, and then their handlers. All custom tasks run through this file: hooks, replaced steps,
# load-balancer tasks and the task files of an update.
# Other roles include this file by its path. With include_role, this role's files could hide your own files.
# Parameters:
#   exchange_roll_files  the full paths of the task files
#   exchange_roll_place  where in the run they are, such as "hook after_turn" or "step restart_host"

- name: Note in the server's lock that the run sends no heartbeat during the custom tasks
  ansible.builtin.import_tasks: ../lock_check.yml
  vars:
    exchange_roll_silent: true

# This adds the place to the list exchange_roll_state.custom, and `always` below removes it. If a custom task runs
# `meta: end_play`, Ansible skips `always`. So a leftover entry shows that those tasks have ended a play.
- name: Record that the custom tasks begin
  ansible.builtin.set_fact:
    exchange_roll_state: >-
      {{ exchange_roll_state | default({}) | mailops.exchange.host_after('custom_begun', exchange_roll_place) }}

- name: Run the custom tasks and their handlers
  block:
    - name: Check that the custom tasks are still those of the plan
      mailops.exchange.planned_tasks:
        files: "{{ exchange_roll_files }}"
        place: "{{ exchange_roll_place }}"
        content: "{{ exchange_roll_current.content | default([]) }}"
      register: exchange_roll_compared
      vars:
        exchange_roll_plan_has_task_hashes: >-
          {{ exchange_roll_current.content | default([]) | selectattr('kind', 'eq', 'custom tasks') | list | length > 0 }}
        exchange_roll_called_by_users_play: "{{ exchange_roll_play | default({}) | length > 0 }}"
      when: exchange_roll_plan_has_task_hashes or exchange_roll_called_by_users_play

    # Custom tasks that have ended a play would also end the play that restores the server.
    - name: Run the custom tasks, unless they have ended an earlier play
      ansible.builtin.include_tasks:
        file: "{{ exchange_roll_item[0] }}"
        apply:
          # The plays turn no_log off for the collection's tasks. Custom tasks get your setting back.
          no_log: "{{ lookup('ansible.builtin.config', 'DEFAULT_NO_LOG') }}"
          # A callback watches for unreachable custom tasks. The filter unreachable_task returns the error that it saw.
          # Without that callback the filter returns none, and Ansible has to handle an unreachable host itself.
          ignore_unreachable: "{{ (inventory_hostname | mailops.exchange.unreachable_task is not none) | int }}"
          # After such an error, skip the remaining custom tasks. The last task of `always` reports it.
          when: not inventory_hostname | mailops.exchange.unreachable_task
      vars:
        # The check above may have replaced a changed file with the run's own copy.
        exchange_roll_included: "{{ exchange_roll_compared.files | default(exchange_roll_files) }}"
      # Each item is [file, all files of this host]. With the file alone, Ansible would merge the includes of hosts that
      # list the same files in different orders.
      loop: "{{ exchange_roll_included | product([exchange_roll_included]) | map('list') | list }}"
      loop_control:
        loop_var: exchange_roll_item
        label: "{{ exchange_roll_place }}: {{ exchange_roll_item[0] }}"
      when: exchange_roll_place not in exchange_roll_state.custom[:-1] # [:-1] omits the entry just recorded.

    # At the end of the play, a handler might restart a server that is in service again.
    - name: Run all pending handlers now, if the custom tasks can notify any
      ansible.builtin.meta: flush_handlers
      # If the files notify no handler, the check above has set `no_handlers_in` to this place.
      when: &may_notify exchange_roll_compared.no_handlers_in | default('') != exchange_roll_place

  always:
    - name: Record that the custom tasks have returned
      ansible.builtin.set_fact:
        exchange_roll_state: "{{ exchange_roll_state | mailops.exchange.host_after('custom_returned') }}"

    - name: Run the handlers that a failure has left
      ansible.builtin.meta: flush_handlers
      when: *may_notify

    # Ansible would run no rescue for an unreachable host or delegate, so this task makes an ordinary failure of it.
    - name: Fail if a custom task was unreachable, or has ended an earlier play
      ansible.builtin.fail:
        msg: >-
          {{ inventory_hostname | mailops.exchange.unreachable_task
             or 'Custom tasks that have ended a play are not run again.' }}
      when: >-
        inventory_hostname | mailops.exchange.unreachable_task is ansible.builtin.truthy
        or exchange_roll_place in exchange_roll_state.custom

- name: Check that this run still has the lock
  ansible.builtin.import_tasks: ../lock_check.yml
