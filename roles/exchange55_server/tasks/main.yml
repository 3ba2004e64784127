# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# A single server with Exchange 5.5 (KB 328839).
# A task runs if the plan has its step for this server (exchange_roll_todo), so a rerun skips what is done.
# After a failure: put_back.yml.

# If your own playbook calls this role, it has no steps yet. exchange_roll then calls it again, with those of the plan.
- name: Add the lock, the health checks and the rescue
  ansible.builtin.include_role:
    name: mailops.exchange.exchange_roll
    tasks_from: standalone
    rolespec_validate: false
  when: exchange_roll_todo is undefined

- name: End the role, if that has run the procedure
  ansible.builtin.meta: end_role
  when: exchange_roll_todo is undefined

# Before anything is stopped, so that the backup is not forgotten if the run is interrupted after the installation.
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

# Mail flows while the run waits for an operator, so a mail scanner (`until_setup`) runs until Setup begins. If custom
# tasks replace the installation, it is stopped now.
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

# `noted` only saves them: an operator stops them right before Setup (Q235978), so that mail runs until somebody is
# there.
- name: Save which Exchange services run, and stop them for an unattended service pack
  mailops.exchange.exchange_services:
    state: >-
      {{ 'noted'
         if exchange_roll_todo.stop_exchange.by_hand is defined and 'install_update' not in exchange_roll_step_tasks
         else 'stopped' }}
    step: "{{ exchange_roll_todo.stop_exchange }}"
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

# A hotfix stops and starts the services itself (KB 257946). If it is interrupted, they are started from this state file.
- name: Save which Exchange services run before the hotfixes
  mailops.exchange.exchange_services:
    state: noted
  when: &exchange55_server_hotfixes exchange_roll_todo.installs is defined and not exchange_roll_check_mode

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
  when: *exchange55_server_hotfixes

# A scanner may need a running store, so exchange_roll repeats a failed start when one runs here.
- name: Start antivirus and backup agents now, unless another installer follows (interfering_services)
  ansible.builtin.include_role:
    name: mailops.exchange.exchange_roll
    tasks_from: start_agents
    rolespec_validate: false
  when: exchange_roll_todo.start_services_first is defined

- name: Start the Exchange services that ran before, and did not come back
  mailops.exchange.service_start:
  when: exchange_roll_todo.verify_host is defined and not exchange_roll_check_mode

- name: Check the version in the registry
  mailops.exchange.exchange_info:
    updates: "{{ exchange_roll_updates }}"
    step: "{{ exchange_roll_todo.verify_host }}"
  register: exchange_roll_verified # noqa: var-naming[no-role-prefix]
  when: exchange_roll_todo.verify_host is defined

# Q271824 requires it after every service pack. Without the site's answers, it becomes a follow-up task.
- name: Run the Performance Optimizer
  mailops.exchange.performance_optimizer:
    state: run
    step: "{{ exchange_roll_todo.optimize }}"
  when: exchange_roll_todo.optimize is defined

# The service pack does not include them. Without their files, they become follow-up tasks.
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

- name: Start antivirus and backup agents, unless that came earlier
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
