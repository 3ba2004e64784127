# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Returns a server to service after an interrupted run, without continuing its update. Users then have mail even if this
# run is refused, stops, or waits for its maintenance window. Health checks, hooks and failback wait for the update.
# The roles preflight and exchange_recovery use this file, as do no_plan.yml, passed_over.yml and early_return.yml.

- name: Lock the server
  mailops.exchange.server_lock:
  register: exchange_roll_return_lock

- name: Return the server to service, unless another run is at work on it
  when: exchange_roll_no_other_run_has_lock or exchange_roll_other_lock_is_idle
  vars:
    exchange_roll_no_other_run_has_lock: "{{ exchange_roll_return_lock.other is not mapping }}"
    # The playbook maintenance ends without releasing its lock if servers stay in maintenance mode (listed in `out`).
    # That lock is idle if it still has the same owner as when this run read the facts (`at_work.run`).
    exchange_roll_other_lock_is_idle: >-
      {{ exchange_roll_return_lock.other is mapping
         and exchange_roll_return_lock.other.out | length > 0
         and exchange_roll_return_lock.other.run == exchange_roll_facts.at_work.run | default('') }}
    exchange_roll_in_turn: true # An unreachable server counts as failed, so that `always` runs.
  block:
    - name: Wait for the installer that is running, or resume an interrupted Setup
      mailops.exchange.update_install:
        update: "{{ item }}"
        verify: "{{ exchange_roll_verify_package }}"
      loop: "{{ exchange_roll_server.to_finish }}" # The updates with such an installer
      register: exchange_roll_ignored
      ignore_errors: true # An installer that fails may roll back, and the server can then return to service.

    - name: Wait for any other installation
      mailops.exchange.exchange_info:
        unfinished_work: wait
        # No second wait if the previous task has waited.
        timeout: >-
          {{ 0 if exchange_roll_server.to_finish
             else mailops_exchange_install_timeout | default(none) | mailops.exchange.setting('install_timeout') }}
      failed_when: false # The next task reports an installer that is still running.
      when: exchange_roll_is_2013_or_later

    # A server that is `kept_out` works, and only has to rejoin its load balancer's pool.
    - name: Restore the server with the task file for its state and version
      ansible.builtin.include_role:
        name: mailops.exchange.exchange_roll
        tasks_from: >-
          {{ 'run/way_back_pool' if exchange_roll_server.kept_out
             else 'run/way_back' if exchange_roll_is_2013_or_later
             else 'run/way_back_up_to_2003' }}
        rolespec_validate: false
      vars:
        exchange_roll_return:
          occasion: interruption
          tell_only: [databases, copies] # Problems with these cause only a warning.
          joins_pool: "{{ exchange_roll_rotation.state | default('in') in ['out', 'draining'] }}"
          # Custom tasks replace steps only if the plan is not refused, and does not differ from the approved plan.
          # Without a plan, nothing can be compared, so they run only if no approved plan was specified.
          custom_steps: >-
            {{ exchange_roll_step_tasks | length > 0
               and exchange_roll_planned.differences is undefined
               and exchange_roll_current.refusal is undefined
               and (exchange_roll_current | length > 0 or exchange_roll_approved_plan in [omit, '', none]) }}

  always:
    - name: Release the lock
      mailops.exchange.server_lock:
        state: released
      register: exchange_roll_ignored
      ignore_errors: true # The lock expires after a while.
      ignore_unreachable: true
      when: inventory_hostname not in exchange_roll_run.locked # A lock for the whole run stays until its end.
