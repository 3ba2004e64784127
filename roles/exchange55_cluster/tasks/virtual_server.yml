# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# After the last hotfix: brings the cluster group of Exchange online on its original node, and checks it. After a
# service pack it is only checked, because Setup has brought it online.
# exchange55_cluster_evs holds the group's planned steps by name. A task runs only if its step is there. The option
# `step` passes the planned step to the module, for the change record.

- name: Take Exchange offline, because the group moves only offline
  mailops.exchange.cluster_resource:
    group: "{{ exchange55_cluster_evs.group }}"
    state: offline
    step: "{{ exchange55_cluster_evs.take_offline }}"
  when: exchange55_cluster_evs.take_offline is defined

- name: Move the group to its original node
  mailops.exchange.cluster_group:
    name: "{{ item.object }}"
    node: "{{ item.node }}"
    timeout: "{{ exchange_roll_database_timeout if item.upgrades | default(false) else exchange_roll_group_timeout }}"
    step: "{{ item }}"
  loop: "{{ exchange55_cluster_evs.move_group | default([]) }}"
  loop_control:
    label: "{{ item.words }}"
    break_when: exchange55_cluster_moved is failed
  register: exchange55_cluster_moved

- name: Bring the resources online
  mailops.exchange.cluster_resource:
    group: "{{ exchange55_cluster_evs.group }}"
    state: online
    timeout: "{{ exchange_roll_online_timeout }}"
    step: "{{ exchange55_cluster_evs.bring_online }}"
  when: exchange55_cluster_evs.bring_online is defined

# Runs on the node that owns the group (`node_host`), because only that node shows the version of Exchange 5.5. `after`
# is the state that the plan expects.
- name: Check that Exchange is online with the new version
  mailops.exchange.cluster_info:
    expect:
      group: "{{ exchange55_cluster_evs.group }}"
      owner: "{{ exchange55_cluster_evs.verify_virtual_server.after.owner }}"
      state: online
      version: "{{ exchange55_cluster_evs.verify_virtual_server.after.version }}"
    step: "{{ exchange55_cluster_evs.verify_virtual_server }}"
  delegate_to: "{{ exchange55_cluster_evs.verify_virtual_server.node_host | default(omit) }}"
  when: exchange55_cluster_evs.verify_virtual_server is defined
