# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Returns a server to service whose update has failed, or was cut short by a custom task. main.yml includes this file in
# its rescue. cleanup.yml, run/first_tasks.yml and run/pool_return.yml include it where that rescue has not run.

# The update may have failed because another run has taken over the server. This run must then leave the server alone.
- name: Check that this run still has the lock
  mailops.exchange.server_lock:
    reach_timeout: 0 # Do not wait for an unreachable server.
  register: exchange_roll_lock
  ignore_errors: true # The next tasks report problems with the server.
  when: exchange_roll_run.locked | length > 0 # This run has locked its servers.

- name: Restore what was stopped for this server's update
  block:
    - name: Restore what was stopped for this server's update
      ansible.builtin.include_role:
        # The role that updates this server, such as exchange_dag. Front-ends of Exchange 2000 and 2003, which are
        # updated in parallel, use exchange_roll instead: its put_back.yml starts services, and joins no pool.
        name: "mailops.exchange.{{ 'exchange_roll' if exchange_roll_parallel else exchange_roll_turn.role }}"
        tasks_from: put_back
        rolespec_validate: false
      when: not exchange_roll_taken_over # From the lock check above

  rescue:
    - name: Report that not everything is restored
      ansible.builtin.debug:
        msg: >-
          Not everything that was stopped on {{ inventory_hostname }} could be restored: {{ exchange_roll_failure }}
