# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Updates one server, of any topology, from a play of your own. The role of a topology (exchange_dag,
# exchange2003_cluster ...) includes this when your play calls that role directly. main.yml does the update, but only
# records a failure. This file then ends the run, so that the role fails like any other role.

- name: Update the server from your own play
  # These keywords override your play and ansible.cfg with the values that the playbook apply uses.
  any_errors_fatal: false
  become: false
  debugger: never
  ignore_errors: false
  no_log: false
  timeout: 0
  block:
    - name: Check that this play can follow the plan
      mailops.exchange.play_check:
      register: exchange_roll_play

    - name: Update the server, if it is next in the plan
      ansible.builtin.include_tasks: main.yml
      when:
        - not exchange_roll_stop_in_wave.stops # No update has failed, and the check above has accepted the play.
        # The plan has work for this server. If there is no plan, main.yml says so.
        - exchange_roll_current.turns is undefined or inventory_hostname in exchange_roll_current.turns
        - exchange_roll_state.status not in ['updated', 'skipped', 'postponed'] # A play may list several roles.

    # If a custom task includes a missing file, Ansible counts the host as failed in spite of the rescue. If all hosts
    # of a batch fail in this way, Ansible skips the remaining plays, including finish_run.
    - name: Keep the servers in the run after a missing include
      ansible.builtin.meta: clear_host_errors
      when:
        - exchange_roll_begun_by_start_run # So finish_run is still to come.
        - ansible_play_batch | length == 0 # All hosts of the batch have failed.
        # No server is in the middle of its update.
        - "'updating' not in ansible_play_hosts_all | map('extract', hostvars, ['exchange_roll_state', 'status'])"

    - name: Record that the role has no more work on this server
      ansible.builtin.set_fact:
        exchange_roll_state: >-
          {{ exchange_roll_state | mailops.exchange.host_after('left_role', exchange_roll_stop_in_wave.why) }}

    - name: Stop the run, if an update has failed or this play is refused
      ansible.builtin.include_role:
        name: mailops.exchange.exchange_roll
        tasks_from: run/stop
        handlers_from: stop
        rolespec_validate: false
      when: exchange_roll_stop_in_wave.stops
