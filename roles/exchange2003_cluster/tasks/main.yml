# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# A node of an Exchange 2003 cluster, in the order of KB 328839.
# A task runs if the plan has its step for this server (exchange_roll_todo), so a rerun skips what is done.
# After a failure: put_back.yml. After the last node: failback.yml.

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

- name: Keep virtual servers on nodes of their version
  mailops.exchange.cluster_owners:
    resource: "{{ item.resource }}"
    nodes: "{{ item.nodes }}"
    step: "{{ item }}"
  loop: "{{ exchange_roll_todo.limit_owners | default([]) }}"
  loop_control:
    label: "{{ item.words }}"
    break_when: exchange2003_cluster_result is failed
  register: exchange2003_cluster_result

# The group of the quorum resource goes first: it shows that another node can take over, and no user notices it.
- name: Move every group off the node
  mailops.exchange.cluster_group:
    name: "{{ item.object }}"
    node: "{{ item.node }}"
    timeout: "{{ exchange_roll_database_timeout if item.upgrades | default(false) else exchange_roll_group_timeout }}"
    step: "{{ item }}"
  loop: "{{ exchange_roll_todo.move_group | default([]) }}"
  loop_control:
    label: "{{ item.words }}"
    break_when: exchange2003_cluster_moved is failed
  register: exchange2003_cluster_moved

# Before anything is stopped, so that the backup is not forgotten if the run is interrupted after the installation.
- name: Save that a full backup will be due after the service pack
  mailops.exchange.backup_due:
    state: begun
    update: "{{ exchange_roll_todo.backup_due }}"
  when: exchange_roll_todo.backup_due is defined

- name: Stop antivirus and backup agents
  mailops.exchange.interfering_services:
    state: stopped
    step: "{{ exchange_roll_todo.stop_services }}"
  when: exchange_roll_todo.stop_services is defined

- name: Stop the Cluster service
  mailops.exchange.cluster_service:
    state: stopped
    step: "{{ exchange_roll_todo.stop_cluster_service }}"
  when: exchange_roll_todo.stop_cluster_service is defined

- name: Install each update, and restart if Setup asks for it (update_install, host_restart)
  ansible.builtin.include_role:
    name: mailops.exchange.exchange_roll
    tasks_from: install
    rolespec_validate: false
  loop: "{{ exchange_roll_todo.installations | default([]) }}"
  loop_control:
    loop_var: exchange_roll_installation
    label: "{{ exchange_roll_installation.label }}"

# The article does this after the virtual server was taken offline. Doing it before makes the user downtime shorter.
- name: Start the Cluster service
  mailops.exchange.cluster_service:
    state: started
    updates: >-
      {{ exchange_roll_turn.steps | selectattr('step', 'eq', 'install_update') | map(attribute='object') | list }}
    step: "{{ exchange_roll_todo.start_cluster_service }}"
  when: exchange_roll_todo.start_cluster_service is defined

- name: Start the Exchange services that ran before, and did not come back
  mailops.exchange.service_start:
  when: exchange_roll_todo.verify_host is defined and not exchange_roll_check_mode

- name: Check the version in the registry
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

- name: Allow upgraded virtual servers on this node again
  mailops.exchange.cluster_owners:
    resource: "{{ item.resource }}"
    nodes: "{{ item.nodes }}"
    step: "{{ item }}"
  loop: "{{ exchange_roll_todo.restore_owners | default([]) }}"
  loop_control:
    label: "{{ item.words }}"

# A scanner may need a running store, so exchange_roll repeats a failed start when one runs here.
- name: Start antivirus and backup agents before mail comes to this node (interfering_services)
  ansible.builtin.include_role:
    name: mailops.exchange.exchange_roll
    tasks_from: start_agents
    rolespec_validate: false
  when: exchange_roll_todo.start_services_first is defined

# One after the other: KB 822582 allows no two upgrades at a time.
- name: Move virtual servers to the updated node, and upgrade them there
  ansible.builtin.include_tasks: virtual_server.yml
  loop: "{{ exchange_roll_todo.virtual_servers | default([]) }}"
  loop_control:
    loop_var: exchange2003_cluster_evs
    label: "{{ exchange2003_cluster_evs.group }}"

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
