# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# A node of an Exchange 5.5 cluster. A service pack (KB 328839) is installed on the active node first, where Setup takes
# Exchange offline and brings it online again, and then on the passive node. A hotfix (Q271634) is installed on each node
# while it owns the offline group.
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

# An interrupted hotfix can leave the agents stopped on the node where Exchange is about to come online. The plan then
# names that node in `starts_agents_of`.
- name: Start the antivirus and backup agents that an interrupted run has left stopped (hotfix)
  mailops.exchange.interfering_services:
    state: restored
  delegate_to: "{{ exchange_roll_turn.starts_agents_of | default(omit) }}"
  register: exchange55_cluster_agents
  ignore_errors: true # An agent may need the Information Store. A later step starts the agents again.
  when:
    - exchange_roll_turn.starts_agents_of is defined
    - exchange_roll_todo.begins is defined # Only in this role's first call. It is called again after a custom step.
    - not exchange_roll_check_mode

- name: Move the non-Exchange groups off the passive node (service pack)
  mailops.exchange.cluster_group:
    name: "{{ item.object }}"
    node: "{{ item.node }}"
    timeout: "{{ exchange_roll_database_timeout if item.upgrades | default(false) else exchange_roll_group_timeout }}"
    step: "{{ item }}"
  loop: "{{ exchange_roll_todo.move_group | default([]) }}"
  loop_control:
    label: "{{ item.words }}"
    break_when: exchange55_cluster_moved is failed
  register: exchange55_cluster_moved

# The last task records that a backup is due. This early reminder survives if the run is interrupted before then.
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

- name: Stop the Cluster service of the passive node (service pack)
  mailops.exchange.cluster_service:
    state: stopped
    step: "{{ exchange_roll_todo.stop_cluster_service }}"
  when: exchange_roll_todo.stop_cluster_service is defined

- name: Take Exchange offline, and leave its disks online (hotfix)
  mailops.exchange.cluster_resource:
    group: "{{ exchange_roll_todo.take_offline.object }}"
    state: offline
    step: "{{ exchange_roll_todo.take_offline }}"
  when: exchange_roll_todo.take_offline is defined

- name: Move the offline group to this node (hotfix)
  mailops.exchange.cluster_group:
    name: "{{ item.object }}"
    node: "{{ item.node }}"
    timeout: "{{ exchange_roll_database_timeout if item.upgrades | default(false) else exchange_roll_group_timeout }}"
    step: "{{ item }}"
  loop: "{{ exchange_roll_todo.move_offline_group | default([]) }}"
  loop_control:
    label: "{{ item.words }}"
    break_when: exchange55_cluster_moved is failed
  register: exchange55_cluster_moved

- name: Install each update (module update_install)
  ansible.builtin.include_role:
    name: mailops.exchange.exchange_roll
    tasks_from: install
    rolespec_validate: false
  loop: "{{ exchange_roll_todo.installations | default([]) }}"
  loop_control:
    loop_var: exchange_roll_installation
    label: "{{ exchange_roll_installation.label }}"

- name: Start the Cluster service
  mailops.exchange.cluster_service:
    state: started
    # The module refuses to start the service while one of these updates is being installed.
    updates: >-
      {{ exchange_roll_turn.steps | selectattr('step', 'eq', 'install_update') | map(attribute='object') | list }}
    step: "{{ exchange_roll_todo.start_cluster_service }}"
  when: exchange_roll_todo.start_cluster_service is defined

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

- name: Upgrade Active Directory Connector (modules adc_upgrade, adc_schema_maps)
  ansible.builtin.include_role:
    name: mailops.exchange.exchange_roll
    tasks_from: connector
    rolespec_validate: false
  when: exchange_roll_todo.upgrade_connector is defined

# A virus scanner can fail without the Information Store. exchange_roll then retries once the store is running.
- name: Start antivirus and backup agents before mail comes to this node (module interfering_services)
  ansible.builtin.include_role:
    name: mailops.exchange.exchange_roll
    tasks_from: start_agents
    rolespec_validate: false
  when: exchange_roll_todo.start_services_first is defined

- name: Bring Exchange online on its original node (after the last hotfix), and check its version
  ansible.builtin.include_tasks: virtual_server.yml
  loop: "{{ exchange_roll_todo.virtual_servers | default([]) }}"
  loop_control:
    loop_var: exchange55_cluster_evs
    label: "{{ exchange55_cluster_evs.group }}"

- name: Start antivirus and backup agents, unless the plan starts them in the earlier task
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

# While this node was updated, the group could not fail over. If it has failed, the rescue brings it online here.
- name: Check that Exchange has not failed, after the service pack of the passive node
  when:
    - exchange_roll_todo.note_backup_due is defined # The node's last step
    - exchange55_cluster_is_passive and exchange_roll_turn.install
    - not exchange_roll_check_mode
  block:
    - name: Read the state of the Exchange group
      mailops.exchange.cluster_info:
        settle: "{{ exchange_roll_group_timeout }}"
      register: exchange55_cluster_read

    # A resource that is merely offline may be so on purpose.
    - name: Stop if the Exchange group has failed
      ansible.builtin.fail:
        msg: >-
          {{ item }} has failed on {{ exchange55_cluster_read.cluster.groups[item].owner }}. Check the Application and System
          logs of that node.
      loop: "{{ exchange55_cluster_groups }}"
      when: exchange55_cluster_read.cluster.groups[item].state | default('') == 'failed'
