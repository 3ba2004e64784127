# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# After a failure, in every topology: starts the services that were stopped for the update. If an installer is still
# running, they stay stopped until the next run has seen its end. No planned step is needed, so this can run at any time.
# Parameters: exchange_roll_agents_may_fail, exchange_roll_installer_ended.

- name: Check whether the installer is still running
  mailops.exchange.exchange_info:
    updates: "{{ exchange_roll_updates }}"
  register: exchange_roll_reread
  when: exchange_roll_installer_ended is undefined

- name: Restore what was stopped
  when: exchange_roll_installer_ended is defined or not (exchange_roll_reread | mailops.exchange.summary).busy
  block:
    - name: Start antivirus and backup agents again
      mailops.exchange.interfering_services:
        state: restored
        step: "{{ exchange_roll_put_back | combine({'step': 'start_services', 'object': inventory_hostname}) }}"
      register: exchange_roll_agents
      ignore_errors: "{{ exchange_roll_agents_may_fail | default(false) }}"

    # The databases of a virtual server are upgraded with it, not with the node. Then the state file stays unfinished,
    # and the next run completes it.
    - name: Record that a full backup is due, if the service pack was installed
      mailops.exchange.backup_due:
        state: noted
        update: "{{ item.after.backup_due }}"
        databases: "{{ exchange_roll_databases }}"
      loop: "{{ exchange_roll_turn.after | default([]) | selectattr('step', 'eq', 'note_backup_due') }}"
      loop_control:
        label: "{{ item.object }}"
      when: not exchange_roll_current.virtual_servers[exchange_roll_turn.cluster | default('', true)] | default('', true)

  always:
    # A restart would stop the manual ones again. After a timeout, an operator may still run Setup.
    - name: Save which Exchange services have not come back, and forget the others
      mailops.exchange.service_start:
        after_rescue: true
      register: exchange_roll_ignored
      ignore_errors: true # The whole list stays then.
      when:
        - not (exchange_roll_is_2013_or_later or exchange_roll_check_mode)
        - not (exchange_roll_state.restart_due or (exchange_roll_reread | mailops.exchange.summary).restart_pending)
        - not exchange_roll_installed.details.timed_out | default(false)
