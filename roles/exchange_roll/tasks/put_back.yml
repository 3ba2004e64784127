# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Starts the antivirus and backup agents again after a server's update has failed. If an installer is still running,
# they stay stopped until the next run has seen its end. The roles for Exchange 5.5 to 2003 include this in their own
# put_back.yml, which restores the rest. No planned step is needed, so this can run at any time.
# Parameters, both optional:
#   exchange_roll_installer_ended  the caller has checked that no installer is running
#   exchange_roll_agents_may_fail  the caller repeats a failed start of the agents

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

    # Not in a cluster whose virtual servers get a service pack: their databases are upgraded with them, not with the
    # node. The next run completes the state file there.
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
    # A state file lists the services that ran before the update, for the rerun to start. The whole list stays if they
    # may stop again: in a pending restart, or in a Setup that an operator starts after the timeout.
    - name: Remove the Exchange services that run again from the list of those to start
      mailops.exchange.service_start:
        after_rescue: true
      register: exchange_roll_ignored
      ignore_errors: true # The whole list stays then.
      when:
        - not (exchange_roll_is_2013_or_later or exchange_roll_check_mode)
        - not (exchange_roll_state.restart_due or (exchange_roll_reread | mailops.exchange.summary).restart_pending)
        - not exchange_roll_installed.details.timed_out | default(false)
