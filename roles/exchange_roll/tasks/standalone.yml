# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# For your own playbook, if it calls the role of a topology. If the update of a server fails, none of your later tasks runs
# for it.

- name: Update the server from your own play
  # As in the plays of apply, whatever your play or ansible.cfg says.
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

    - name: Record why the play cannot continue, unless an earlier failure explains it
      ansible.builtin.set_fact:
        exchange_roll_state: "{{ exchange_roll_state | mailops.exchange.host_after('problem', exchange_roll_stop_in_wave.why) }}"
      when:
        - inventory_hostname == ansible_play_batch | first
        - exchange_roll_stop_in_wave.why | length > 0
        - exchange_roll_play.refusal | length > 0 or (exchange_roll_run.in_apply and exchange_roll_progress.stopping | length == 0)

    - name: Update the server, if it is next in the plan
      ansible.builtin.include_tasks: main.yml
      when:
        - not exchange_roll_stop_in_wave.why
        - exchange_roll_current.turns is undefined or inventory_hostname in exchange_roll_current.turns
        - exchange_roll_state.status not in ['updated', 'skipped', 'postponed'] # A play may list several roles.

    - name: Leave a failure to finish_run, which restores, cleans up and reports
      when: exchange_roll_run.in_apply
      block:
        - name: Keep the servers in the run after a missing include # See playbooks/start_run.yml.
          ansible.builtin.meta: clear_host_errors
          when:
            - ansible_play_batch | length == 0
            - "'updating' not in ansible_play_hosts_all | map('extract', hostvars, ['exchange_roll_state', 'status'])"

        - name: Begin no further batch
          ansible.builtin.meta: end_play
          when: exchange_roll_stop_in_wave.ends_run

        - name: Skip the remaining tasks of the play for this server
          ansible.builtin.meta: end_host
          when: exchange_roll_stop_in_wave.why | length > 0

    - name: End the run here, because no further play will run
      ansible.builtin.include_tasks: final_status.yml
      vars:
        exchange_roll_alone: true
      when: exchange_roll_stop_in_wave.ends_run

    - name: Stop the run with the reason
      ansible.builtin.fail:
        msg: "{{ exchange_roll_stop_in_wave.why }}"
      when: exchange_roll_stop_in_wave.why | length > 0
