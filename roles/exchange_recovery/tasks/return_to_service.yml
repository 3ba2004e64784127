# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Returns a server to service that an interrupted run has left without mail, while this run has yet to wait for its
# maintenance window, lacks the approval, or cannot read another server or a file. No update is begun. Health checks,
# hooks and failback follow with the update.

- name: Lock the server
  mailops.exchange.server_lock:
  register: exchange_recovery_lock

- name: Return the server to service
  when: exchange_recovery_lock.other is not mapping
  vars:
    exchange_roll_in_turn: true
    exchange_recovery_step: "{{ exchange_roll_put_back | combine({'object': inventory_hostname, 'reason': 'An interrupted run has left it without mail.'}) }}"
  block:
    - name: Wait for the installer that is running, or resume an interrupted Setup
      mailops.exchange.update_install:
        update: "{{ item }}"
        verify: "{{ exchange_roll_verify_package }}"
      loop: "{{ exchange_roll_server.to_finish }}"
      register: exchange_recovery_ignored
      ignore_errors: true # After a rollback the server can return to service, too.

    - name: Wait for any other installation, and stop if the server cannot work yet
      mailops.exchange.exchange_info:
        updates: "{{ exchange_roll_updates }}"
        unfinished_work: wait
        timeout: "{{ 0 if exchange_roll_server.to_finish else mailops_exchange_install_timeout | default(none) | mailops.exchange.setting('install_timeout') }}"
      register: exchange_recovery_left

    - name: Restart the server, if Windows or an installer has asked for it
      mailops.exchange.host_restart:
        reason: interrupted update
        required: "{{ exchange_recovery_left.unfinished_work.restart_pending }}"
        step: "{{ exchange_recovery_step | combine({'step': 'restart_host'}) }}"
      register: exchange_recovery_restart
      failed_when: exchange_recovery_restart is failed and exchange_recovery_restart.rule | default('') != 'in-service'

    - name: Report that a server which somebody has partly returned still needs its restart
      ansible.builtin.debug:
        msg: >-
          {{ exchange_recovery_restart.msg }} If the restart is still pending after the next update, run in a maintenance window:
          ansible-playbook mailops.exchange.maintenance --limit {{ inventory_hostname | quote }}
      vars:
        follow_up_task: true
      when: exchange_recovery_restart.rule | default('') == 'in-service'

    - name: Start antivirus and backup agents, before the server takes mail # noqa: ignore-errors
      mailops.exchange.interfering_services:
        state: restored
      ignore_errors: true # They may need Exchange's services. A later task tries it again.

    - name: Take the server out of maintenance mode
      mailops.exchange.server_maintenance:
        state: left
        databases: false
        tell_only: [databases, copies]
        step: "{{ exchange_recovery_step | combine({'step': 'end_maintenance'}) }}"

    - name: Start the agents that need Exchange's services
      mailops.exchange.interfering_services:
        state: restored

    - name: Put the server back into its load balancer's pool
      ansible.builtin.include_role:
        name: mailops.exchange.load_balancing
        tasks_from: join
        rolespec_validate: false
      vars:
        load_balancing_found: "{{ exchange_roll_rotation }}"
        load_balancing_steps:
          - "{{ exchange_recovery_step | combine({'step': 'join_rotation', 'object': load_balancing_set, 'before': {'rotation': 'out'}}) }}"
        load_balancing_check_mode: false
      when: exchange_roll_rotation.state | default('in') in ['out', 'draining']

  always:
    - name: Release the lock
      mailops.exchange.server_lock:
        state: released
      register: exchange_recovery_ignored
      ignore_errors: true # The lock expires after a while.
      ignore_unreachable: true
