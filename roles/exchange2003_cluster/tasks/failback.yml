# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# After the last node of a cluster is updated: tests the failover, and moves each group to its preferred node. Clusters
# of Exchange 2000 and 5.5 use this file, too; 5.5 has no failover test.
# Parameters: exchange_roll_todo (the planned steps by name). A task runs only if its step is there.

- name: Allow the virtual servers on all their nodes again
  mailops.exchange.cluster_owners:
    resource: "{{ item.resource }}"
    nodes: "{{ item.nodes }}"
    step: "{{ item }}"
  loop: "{{ exchange_roll_todo.restore_owners | default([]) }}"
  loop_control:
    label: "{{ item.words }}"

- name: Read which stores are mounted, if groups are about to move
  mailops.exchange.server_check:
    only_databases: true
  register: exchange2003_cluster_stores
  when: exchange_roll_todo.move_group is defined and not exchange_roll_check_mode

- name: Test the failover of each virtual server, and move every group to its preferred node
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

# A state file marks the cluster's update as unfinished. If it stayed, the next run would repeat the failover test.
- name: Remove the state files of the nodes (module cluster_state_file)
  ansible.builtin.include_role:
    name: mailops.exchange.exchange_roll
    tasks_from: steps/remove_note
    rolespec_validate: false
  vars:
    exchange_roll_steps: "{{ exchange_roll_todo.remove_note }}"
  when: exchange_roll_todo.remove_note is defined

# A move may have brought the stores to a node that has not mounted them since its update.
- name: Check that the stores have mounted again
  mailops.exchange.server_check:
    only_databases: true
    before: "{{ exchange2003_cluster_stores.look | combine({'updates': exchange_roll_updates}) }}"
    stop_on: "{{ exchange_roll_stop_on }}" # The kinds of problem that stop the run
    remember: true # Saves which stores have failed, so that the next run checks them again.
  when: exchange2003_cluster_stores.look is defined # The state of the stores was read before the moves.
