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
  vars:
    exchange_roll_no_installer_is_running: >-
      {{ exchange_roll_installer_ended is defined or not (exchange_roll_reread | mailops.exchange.summary).busy }}
  when: exchange_roll_no_installer_is_running
  block:
    - name: Start antivirus and backup agents again
      mailops.exchange.interfering_services:
        state: restored
        # How the change record lists this task
        step: "{{ exchange_roll_put_back | combine({'step': 'start_services', 'object': inventory_hostname}) }}"
      register: exchange_roll_agents
      ignore_errors: "{{ exchange_roll_agents_may_fail | default(false) }}"

    # A service pack upgrades the databases, so they need a new backup. If a cluster's virtual servers have an upgrade
    # of their own, the databases change only then, and the next run records the backup.
    - name: Record that a full backup is due, if the service pack was installed
      mailops.exchange.backup_due:
        state: noted
        update: "{{ item.after.backup_due }}" # The service pack
        databases: "{{ exchange_roll_databases }}"
      # exchange_roll_turn.after has the steps that were to follow the installation.
      loop: "{{ exchange_roll_turn.after | default([]) | selectattr('step', 'eq', 'note_backup_due') }}"
      loop_control:
        label: "{{ item.object }}"
      vars:
        exchange_roll_upgrades_no_virtual_server: >-
          {{ not exchange_roll_current.virtual_servers[exchange_roll_turn.cluster | default('', true)] | default('', true) }}
      when: exchange_roll_upgrades_no_virtual_server

  always:
    # A state file lists the services that ran before the update, so that a rerun can start them. The list must stay
    # complete as long as a restart or Setup may stop them again.
    - name: Remove the running Exchange services from the saved list
      mailops.exchange.service_start:
        after_rescue: true # Start nothing, only update the list.
      register: exchange_roll_ignored
      ignore_errors: true # The whole list stays then.
      vars:
        exchange_roll_no_restart_is_pending: >-
          {{ not (exchange_roll_state.restart_due or (exchange_roll_reread | mailops.exchange.summary).restart_pending) }}
      when:
        - not (exchange_roll_is_2013_or_later or exchange_roll_check_mode)
        - exchange_roll_no_restart_is_pending
        # If the wait for a manual Setup has timed out (steps/install_update.yml), an operator may still start it.
        - not exchange_roll_installed.details.timed_out | default(false)
