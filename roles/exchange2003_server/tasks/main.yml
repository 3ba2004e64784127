# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# A single server with Exchange 2000 or 2003 (KB 328839). Setup itself stops and starts the services of Exchange.
# exchange_roll_todo holds the steps that this server still needs, by name. A task runs only if its step is there. The
# option `step` passes the planned step to the module, for the change record.
# After a failure: put_back.yml.

# exchange_roll_todo is undefined if your own playbook calls this role directly. The first task then hands over to
# exchange_roll, which calls this role again with exchange_roll_todo set. That inner call does the update.
- name: On a direct call, run this role inside exchange_roll, which adds the lock, health checks and rescue
  ansible.builtin.include_role:
    name: mailops.exchange.exchange_roll
    tasks_from: standalone
    rolespec_validate: false
  when: exchange_roll_todo is undefined

- name: End the direct call, because the inner call has done the update
  ansible.builtin.meta: end_role
  when: exchange_roll_todo is undefined

# The last task records that a backup is due. This early reminder survives if the run is interrupted before then.
- name: Save that a full backup will be due after the service pack
  mailops.exchange.backup_due:
    state: begun
    update: "{{ exchange_roll_todo.backup_due }}"
  when: exchange_roll_todo.backup_due is defined

- name: Stop antivirus and backup agents
  mailops.exchange.interfering_services:
    state: stopped
    # Mail flows until Setup starts, so these mail scanners keep running until the module update_install stops them.
    # Custom tasks for install_update replace that module. In that case the option is omitted, and all agents stop now.
    until_setup: >-
      {{ omit
         if 'install_update' in exchange_roll_step_tasks
         else exchange_roll_todo.stop_services.until_setup | default(omit) }}
    step: "{{ exchange_roll_todo.stop_services }}"
  when: exchange_roll_todo.stop_services is defined

- name: Install each update, and restart if Setup asks for it (modules update_install, host_restart)
  ansible.builtin.include_role:
    name: mailops.exchange.exchange_roll
    tasks_from: install
    rolespec_validate: false
  loop: "{{ exchange_roll_todo.installations | default([]) }}"
  loop_control:
    loop_var: exchange_roll_installation
    label: "{{ exchange_roll_installation.label }}"

# A restart can put a front-end back into its load balancer's pool before the other members are updated.
- name: Check that a front-end is still out of its pool
  ansible.builtin.include_role:
    name: mailops.exchange.load_balancing
    tasks_from: still_out
    rolespec_validate: false
  vars:
    load_balancing_found: "{{ exchange_roll_rotation }}" # The server's state in the pool when the run began
    load_balancing_check_mode: "{{ exchange_roll_check_mode }}"
  when:
    - exchange_roll_todo.installations is defined # An update was due on this server, or on one updated in parallel.
    - exchange_roll_turn.install # This server is among those that get an update.
    - exchange_roll_turn.set is ansible.builtin.truthy # The server belongs to a pool.

# A virus scanner can fail without the Information Store. exchange_roll then retries once the store is running.
- name: Start antivirus and backup agents early, if no other installer follows (module interfering_services)
  ansible.builtin.include_role:
    name: mailops.exchange.exchange_roll
    tasks_from: start_agents
    rolespec_validate: false
  when: exchange_roll_todo.start_services_first is defined

- name: Before the version check, start the Exchange services that the update has left stopped
  mailops.exchange.service_start:
  when: exchange_roll_todo.verify_host is defined and not exchange_roll_check_mode

# The store upgrades its databases before it mounts them, which can take hours.
- name: Check the version in the registry, and wait for the services
  mailops.exchange.exchange_info:
    updates: "{{ exchange_roll_updates }}"
    step: "{{ exchange_roll_todo.verify_host }}"
  # exchange_roll reads this result to track the server's progress.
  register: exchange_roll_verified # noqa: var-naming[no-role-prefix]
  when: exchange_roll_todo.verify_host is defined

- name: Upgrade Active Directory Connector (modules adc_upgrade, adc_schema_maps)
  ansible.builtin.include_role:
    name: mailops.exchange.exchange_roll
    tasks_from: connector
    rolespec_validate: false
  when: exchange_roll_todo.upgrade_connector is defined

- name: Start antivirus and backup agents, unless the plan starts them in the earlier task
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
