# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Deals with what earlier runs have left on the server, and runs pre_run.yml, which has the hook before_run. If this
# fails on one server, no server is updated. start.yml includes this file after it has locked the servers.

- name: Start the run
  when: not exchange_roll_run.refusal # A run is refused if it cannot lock the servers.
  block:
    - name: Record that the run starts
      ansible.builtin.set_fact:
        exchange_roll_state: "{{ exchange_roll_state | mailops.exchange.host_after('starts') }}"

    - name: Check the result of each Setup that an earlier run has started but not evaluated
      mailops.exchange.update_install:
        update: "{{ item }}"
        state: evaluated
      loop: "{{ exchange_roll_due_at_start.attempts }}"
      loop_control:
        break_when: exchange_roll_evaluated is failed
      register: exchange_roll_evaluated

    - name: Delete obsolete state files, ended jobs and their scheduled tasks
      mailops.exchange.stale_state:
        jobs: "{{ exchange_roll_facts.leftovers.jobs }}"
      when: exchange_roll_due_at_start.leftovers # Interrupted runs have left some, and this run may delete them.

    - name: Resume the automatic failback of a DAG whose update was given up weeks ago
      mailops.exchange.dag_hold:
        state: released
        dag: "{{ exchange_roll_facts.leftovers.dag }}"
      when: exchange_roll_due_at_start.leftovers and exchange_roll_facts.leftovers.dag | length > 0

    - name: Run the tasks before the first change
      ansible.builtin.import_tasks: ../pre_run.yml

    - name: Wait for the proof of a Setup that an earlier run has left open
      ansible.builtin.include_tasks: confirm_setup.yml
      vars:
        exchange_roll_is_left_open: true
      when: exchange_roll_due_at_start.confirms

    # The server's status has been `starting` since the first task. It now returns to `planned`.
    - name: Record that the run has started on the server
      ansible.builtin.set_fact:
        exchange_roll_state: "{{ exchange_roll_state | mailops.exchange.host_after('started') }}"

  # No host may fail before the end: if all of them did, Ansible would leave out the remaining plays.
  rescue:
    - name: Record what went wrong
      ansible.builtin.set_fact:
        exchange_roll_state: "{{ exchange_roll_state | mailops.exchange.host_after('problem', exchange_roll_failure) }}"

    # A server with Exchange 2013 or later is restored at the end of the run instead.
    - name: Restore what was stopped for a Setup that has failed
      ansible.builtin.include_tasks: run/restore.yml
      vars:
        exchange_roll_earlier_setup_has_failed: "{{ exchange_roll_evaluated | default({}) is failed }}"
        exchange_roll_plan_updates_this_server: "{{ exchange_roll_turn.role is defined }}"
      when:
        - exchange_roll_earlier_setup_has_failed
        - exchange_roll_plan_updates_this_server and not exchange_roll_is_2013_or_later

# A user's playbook that imports the task files one by one may never reach its last play after a failure.
- name: Release the locks and report now, if the start has failed in a user's own playbook
  ansible.builtin.include_tasks: final_status.yml
  when: exchange_roll_due_at_start.stops
