# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# A single server with Exchange 5.5 (KB 328839).
# exchange_roll_todo holds the steps that this server still needs, by name. A task runs only if its step is there. The
# option `step` passes the planned step to the module, for the change record.
# After a failure: put_back.yml.

# exchange_roll_todo is undefined if your own playbook calls this role directly. exchange_roll then calls the role a
# second time, with the planned steps.
- name: On a direct call, run this role inside exchange_roll, which adds the lock, health checks and rescue
  ansible.builtin.include_role:
    name: mailops.exchange.exchange_roll
    tasks_from: standalone
    rolespec_validate: false
  when: exchange_roll_todo is undefined

- name: End the direct call, because exchange_roll has already run the tasks below
  ansible.builtin.meta: end_role
  when: exchange_roll_todo is undefined

# Saved now, so that an interrupted run cannot lose the reminder. The last task of this file confirms it.
- name: Save that a full backup will be due after the service pack
  mailops.exchange.backup_due:
    state: begun
    update: "{{ exchange_roll_todo.backup_due }}"
  when: exchange_roll_todo.backup_due is defined

- name: Finish the Performance Optimizer that an interrupted run has started
  mailops.exchange.performance_optimizer:
    state: run
    step: "{{ exchange_roll_todo.resume_optimize }}"
  when: exchange_roll_todo.resume_optimize is defined

# `until_setup` lists the mail scanners that keep running until an operator starts Setup, because mail still flows.
# If custom tasks replace the installation, these scanners stop now, too.
- name: Stop antivirus and backup agents
  mailops.exchange.interfering_services:
    state: stopped
    until_setup: >-
      {{ omit
         if 'install_update' in exchange_roll_step_tasks
         else exchange_roll_todo.stop_services.until_setup | default(omit) }}
    step: "{{ exchange_roll_todo.stop_services }}"
  when: exchange_roll_todo.stop_services is defined

- name: Save that the Performance Optimizer will be due after the service pack
  mailops.exchange.performance_optimizer:
    state: due
    update: "{{ exchange_roll_todo.optimizer_due }}"
  when: exchange_roll_todo.optimizer_due is defined and not exchange_roll_check_mode

# The Exchange services must be stopped before Setup (Q235978). If an operator runs Setup, the operator also stops them,
# so that mail flows until then. The state `noted` only saves the list of running services.
- name: Save which Exchange services run, and stop them for an unattended service pack
  mailops.exchange.exchange_services:
    state: "{{ 'noted' if exchange55_server_operator_runs_setup else 'stopped' }}"
    step: "{{ exchange_roll_todo.stop_exchange }}"
  vars:
    # Setup is planned as manual, and your own tasks do not replace the installation.
    exchange55_server_operator_runs_setup: >-
      {{ exchange_roll_todo.stop_exchange.by_hand is defined and 'install_update' not in exchange_roll_step_tasks }}
  when: exchange_roll_todo.stop_exchange is defined

- name: Install the service pack (update_install)
  ansible.builtin.include_role:
    name: mailops.exchange.exchange_roll
    tasks_from: install
    rolespec_validate: false
  loop: "{{ exchange_roll_todo.service_packs | default([]) }}"
  loop_control:
    loop_var: exchange_roll_installation
    label: "{{ exchange_roll_installation.label }}"

- name: Start the Exchange services again, the System Attendant first
  mailops.exchange.exchange_services:
    state: restored
    step: "{{ exchange_roll_todo.start_exchange }}"
  when: exchange_roll_todo.start_exchange is defined

# A hotfix stops and starts the services itself (KB 257946), but an interrupted hotfix leaves them stopped.
- name: Save which Exchange services run before the hotfixes
  mailops.exchange.exchange_services:
    state: noted
  when:
    - exchange_roll_todo.installs is defined # A hotfix is planned, not only a restart.
    - not exchange_roll_check_mode

- name: Install each hotfix, and restart if Setup asks for it (update_install, host_restart)
  ansible.builtin.include_role:
    name: mailops.exchange.exchange_roll
    tasks_from: install
    rolespec_validate: false
  loop: "{{ exchange_roll_todo.installations | default([]) }}"
  loop_control:
    loop_var: exchange_roll_installation
    label: "{{ exchange_roll_installation.label }}"

- name: Start the services that a hotfix has left stopped
  mailops.exchange.exchange_services:
    state: restored
  when:
    - exchange_roll_todo.installs is defined # A hotfix is planned, not only a restart.
    - not exchange_roll_check_mode

# A virus scanner may not start without the Information Store. exchange_roll starts it again once the store runs.
- name: Start antivirus and backup agents early, if no other installer follows (interfering_services)
  ansible.builtin.include_role:
    name: mailops.exchange.exchange_roll
    tasks_from: start_agents
    rolespec_validate: false
  when: exchange_roll_todo.start_services_first is defined

- name: Before the version check, start the Exchange services that the update has left stopped
  mailops.exchange.service_start:
  when: exchange_roll_todo.verify_host is defined and not exchange_roll_check_mode

- name: Check the version in the registry
  mailops.exchange.exchange_info:
    updates: "{{ exchange_roll_updates }}"
    step: "{{ exchange_roll_todo.verify_host }}"
  # exchange_roll reads this result to track the server's progress.
  register: exchange_roll_verified # noqa: var-naming[no-role-prefix]
  when: exchange_roll_todo.verify_host is defined

# Q271824 requires the Optimizer after every service pack. If you have not configured answers for the Optimizer, the
# change record lists it as a follow-up task instead.
- name: Run the Performance Optimizer
  mailops.exchange.performance_optimizer:
    state: run
    step: "{{ exchange_roll_todo.optimize }}"
  when: exchange_roll_todo.optimize is defined

# Setup of the service pack does not upgrade these add-ons. If an add-on's files are missing, the change record lists
# its upgrade as a follow-up task instead.
- name: Upgrade Mailbox Manager and InterOrg Replication
  ansible.builtin.include_tasks: addon.yml
  loop: "{{ exchange_roll_todo.update_addon | default([]) }}"
  loop_control:
    loop_var: exchange55_server_addon
    label: "{{ exchange55_server_addon.object }}"

- name: Upgrade Active Directory Connector (adc_upgrade, adc_schema_maps)
  ansible.builtin.include_role:
    name: mailops.exchange.exchange_roll
    tasks_from: connector
    rolespec_validate: false
  when: exchange_roll_todo.upgrade_connector is defined

- name: Start antivirus and backup agents, if their start was not planned earlier
  mailops.exchange.interfering_services:
    state: restored
    step: "{{ exchange_roll_todo.start_services }}"
  when: exchange_roll_todo.start_services is defined

- name: Record that a full backup is due
  mailops.exchange.backup_due:
    state: noted
    update: "{{ exchange_roll_todo.note_backup_due.after.backup_due }}"
    databases: "{{ exchange_roll_databases }}"
    step: "{{ exchange_roll_todo.note_backup_due }}"
  when: exchange_roll_todo.note_backup_due is defined
