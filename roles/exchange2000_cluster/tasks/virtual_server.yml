# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Moves one Exchange virtual server (EVS) to the node that was just updated. Exchange 2000 upgrades the EVS
# automatically when it comes online there. The Information Store then upgrades the databases, which can take hours.
# exchange2000_cluster_evs holds the group's planned steps by name. A task runs only if its step is there. The option
# `step` passes the planned step to the module, for the change record.

- name: While mail still flows, wait for the proof that Setup has succeeded on this node
  ansible.builtin.include_role:
    name: mailops.exchange.exchange_roll
    tasks_from: confirm_setup
    rolespec_validate: false
  when: exchange2000_cluster_evs.confirms is defined and not exchange_roll_check_mode

- name: Make the updated node a possible owner again, if an earlier run has removed the node
  mailops.exchange.cluster_owners:
    resource: "{{ item.resource }}"
    nodes: "{{ item.nodes }}"
    step: "{{ item }}"
  loop: "{{ exchange2000_cluster_evs.restore_owners | default([]) }}"
  loop_control:
    label: "{{ item.words }}"
    break_when: exchange2000_cluster_result is failed
  register: exchange2000_cluster_result

- name: Move the group to the updated node
  mailops.exchange.cluster_group:
    name: "{{ item.object }}"
    node: "{{ item.node }}"
    timeout: "{{ exchange_roll_database_timeout if item.upgrades | default(false) else exchange_roll_group_timeout }}"
    step: "{{ item }}"
  loop: "{{ exchange2000_cluster_evs.move_group | default([]) }}"
  loop_control:
    label: "{{ item.words }}"
    break_when: exchange2000_cluster_moved is failed
  register: exchange2000_cluster_moved

- name: Bring an offline virtual server online, so that it upgrades itself before its owners are limited
  mailops.exchange.cluster_resource:
    group: "{{ exchange2000_cluster_evs.group }}"
    state: online
    timeout: "{{ exchange_roll_online_timeout }}"
    step: "{{ exchange2000_cluster_evs.bring_online_to_upgrade }}"
  when: exchange2000_cluster_evs.bring_online_to_upgrade is defined

# After the upgrade, a failover to a node without the update would end with event 1025. The limit is not set earlier,
# because the cluster must be able to move the group back if the upgrade fails (events 2146 and 2065).
- name: Limit the possible owners of the virtual server to updated nodes
  mailops.exchange.cluster_owners:
    resource: "{{ item.resource }}"
    nodes: "{{ item.nodes }}"
    step: "{{ item }}"
  loop: "{{ exchange2000_cluster_evs.limit_owners | default([]) }}"
  loop_control:
    label: "{{ item.words }}"
    break_when: exchange2000_cluster_result is failed
  register: exchange2000_cluster_result

- name: Bring the virtual server online, if it is still offline
  mailops.exchange.cluster_resource:
    group: "{{ exchange2000_cluster_evs.group }}"
    state: online
    timeout: "{{ exchange_roll_online_timeout }}"
    step: "{{ exchange2000_cluster_evs.bring_online }}"
  when: exchange2000_cluster_evs.bring_online is defined

- name: Check that the virtual server is online on the updated node, and that the directory shows its version
  mailops.exchange.virtual_server:
    state: verified
    group: "{{ exchange2000_cluster_evs.group }}"
    owner: "{{ exchange2000_cluster_evs.verify_virtual_server.after.owner }}"
    update: "{{ exchange_roll_cluster_update }}"
    timeout: "{{ exchange_roll_group_timeout }}"
    step: "{{ exchange2000_cluster_evs.verify_virtual_server }}"
  when: exchange2000_cluster_evs.verify_virtual_server is defined
