# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# A single server with Exchange 2000 or 2003 (KB 328839). Setup itself stops and starts the services of Exchange.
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

- name: Install each update, and restart if Setup asks for it (update_install, host_restart)
  ansible.builtin.include_role:
    name: mailops.exchange.exchange_roll
    tasks_from: install
    rolespec_validate: false
  loop: "{{ exchange_roll_todo.installations | default([]) }}"
  loop_control:
    loop_var: exchange_roll_installation
    label: "{{ exchange_roll_installation.label }}"

# The restart may have returned it to its load balancer's pool (`set`), where other members are not updated.
- name: Check that a front-end is still out of its pool
  ansible.builtin.include_role:
    name: mailops.exchange.load_balancing
    tasks_from: still_out
    rolespec_validate: false
  vars:
    load_balancing_found: "{{ exchange_roll_rotation }}"
    load_balancing_check_mode: "{{ exchange_roll_check_mode }}"
  when: >-
    exchange_roll_todo.installations is defined
    and exchange_roll_turn.install
    and exchange_roll_turn.set is ansible.builtin.truthy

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

# The store upgrades its databases before it mounts them, which can take hours.
- name: Check the version in the registry, and wait for the services
  mailops.exchange.exchange_info:
    updates: "{{ exchange_roll_updates }}"
    step: "{{ exchange_roll_todo.verify_host }}"
  register: exchange_roll_verified # noqa: var-naming[no-role-prefix]
  when: exchange_roll_todo.verify_host is defined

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

# Backups from before a service pack cannot be restored after it.
- name: Record that a full backup is due
  mailops.exchange.backup_due:
    state: noted
    update: "{{ exchange_roll_todo.note_backup_due.after.backup_due }}"
    databases: "{{ exchange_roll_databases }}"
    step: "{{ exchange_roll_todo.note_backup_due }}"
  when: exchange_roll_todo.note_backup_due is defined
