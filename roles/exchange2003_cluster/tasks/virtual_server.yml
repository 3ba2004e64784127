# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Moves one Exchange virtual server (EVS) to the node that was just updated, and upgrades it there. Its users have no
# mail from the moment it is taken offline until its resources are online.
# exchange2003_cluster_evs holds the group's planned steps by name. A task runs only if its step is there. The option
# `step` passes the planned step to the module, for the change record.

- name: While mail still flows, wait for the proof that Setup has succeeded on this node
  ansible.builtin.include_role:
    name: mailops.exchange.exchange_roll
    tasks_from: confirm_setup
    rolespec_validate: false
  when: exchange2003_cluster_evs.confirms is defined and not exchange_roll_check_mode

- name: Take every resource offline except IP Address, Network Name and Physical Disk
  mailops.exchange.cluster_resource:
    group: "{{ exchange2003_cluster_evs.group }}"
    state: offline
    step: "{{ exchange2003_cluster_evs.take_offline }}"
  when: exchange2003_cluster_evs.take_offline is defined

- name: Make the updated node a possible owner again, if an earlier run has removed the node
  mailops.exchange.cluster_owners:
    resource: "{{ item.resource }}"
    nodes: "{{ item.nodes }}"
    step: "{{ item }}"
  loop: "{{ exchange2003_cluster_evs.restore_owners | default([]) }}"
  loop_control:
    label: "{{ item.words }}"
    break_when: exchange2003_cluster_result is failed
  register: exchange2003_cluster_result

- name: Move the group to the updated node
  mailops.exchange.cluster_group:
    name: "{{ item.object }}"
    node: "{{ item.node }}"
    timeout: "{{ exchange_roll_database_timeout if item.upgrades | default(false) else exchange_roll_group_timeout }}"
    step: "{{ item }}"
  loop: "{{ exchange2003_cluster_evs.move_group | default([]) }}"
  loop_control:
    label: "{{ item.words }}"
    break_when: exchange2003_cluster_moved is failed
  register: exchange2003_cluster_moved

# The upgrade may need a click in Cluster Administrator. exchange_roll_pages is true if you have a hook for paging.
- name: Page the operator for the upgrade
  ansible.builtin.include_role:
    name: mailops.exchange.exchange_roll
    tasks_from: notify_operator
    rolespec_validate: false
  vars:
    exchange_roll_steps: ["{{ exchange2003_cluster_evs.upgrade_virtual_server }}"]
  when: exchange2003_cluster_evs.upgrade_virtual_server is defined and exchange_roll_pages

# Runs on the node that owns the virtual server (`node_host`). On any other node, the upgrade fails with c1037b44.
- name: Upgrade the virtual server
  mailops.exchange.virtual_server:
    group: "{{ exchange2003_cluster_evs.group }}"
    update: "{{ exchange2003_cluster_evs.upgrade_virtual_server['update'] }}"
    method: "{{ exchange_roll_upgrade_method }}"
    command: "{{ exchange_roll_upgrade_command }}"
    call: "{{ exchange_roll_call }}" # Tells the module whether the task above has already prompted the operator.
    step: "{{ exchange2003_cluster_evs.upgrade_virtual_server }}"
  delegate_to: "{{ exchange2003_cluster_evs.upgrade_virtual_server.node_host | default(omit) }}"
  # exchange_roll reads from this result whether a prompt for the operator is open.
  register: exchange_roll_asked # noqa: var-naming[no-role-prefix]
  when: exchange2003_cluster_evs.upgrade_virtual_server is defined

# A failover to a node without the update would end with event 1025.
- name: Limit the possible owners of the virtual server to updated nodes
  mailops.exchange.cluster_owners:
    resource: "{{ item.resource }}"
    nodes: "{{ item.nodes }}"
    step: "{{ item }}"
  loop: "{{ exchange2003_cluster_evs.limit_owners | default([]) }}"
  loop_control:
    label: "{{ item.words }}"
    break_when: exchange2003_cluster_result is failed
  register: exchange2003_cluster_result

- name: Bring the resources online
  mailops.exchange.cluster_resource:
    group: "{{ exchange2003_cluster_evs.group }}"
    state: online
    timeout: "{{ exchange_roll_online_timeout }}"
    step: "{{ exchange2003_cluster_evs.bring_online }}"
  when: exchange2003_cluster_evs.bring_online is defined

- name: Check that the virtual server is online on the updated node
  mailops.exchange.cluster_info:
    expect:
      group: "{{ exchange2003_cluster_evs.group }}"
      owner: "{{ exchange2003_cluster_evs.verify_virtual_server.after.owner }}"
      state: online
    step: "{{ exchange2003_cluster_evs.verify_virtual_server }}"
  when: exchange2003_cluster_evs.verify_virtual_server is defined
