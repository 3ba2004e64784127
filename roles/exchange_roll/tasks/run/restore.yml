# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Returns a server to service after its update has failed, or a custom task has aborted it. main.yml includes this file
# in its rescue. cleanup.yml, run/first_tasks.yml and run/pool_return.yml include it for failures that bypass the rescue.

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
        # A front-end only starts its services here, and does not join its pool.
        name: "mailops.exchange.{{ 'exchange_roll' if exchange_roll_is_front_end else exchange_roll_turn.role }}"
        tasks_from: put_back
        rolespec_validate: false
      when: not exchange_roll_taken_over # exchange_roll_lock, registered above, shows no takeover by another run.

  rescue:
    - name: Report that not everything is restored
      ansible.builtin.debug:
        msg: >-
          Not everything that was stopped on {{ inventory_hostname }} could be restored: {{ exchange_roll_failure }}
