# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Moves cluster groups (up to Exchange 2003): during a node's update, for the failover test (failover_test), and for the
# failback (move_home).
# Only custom tasks (mailops_exchange_step_tasks) include this file. The roles call the module themselves.
# Parameters: exchange_roll_steps (from the plan). A step's `object` is a cluster group.

- name: Move groups to another node (KB 328839, clusters)
  mailops.exchange.cluster_group:
    name: "{{ item.object }}"
    node: "{{ item.node }}"
    # `upgrades`: this move makes a virtual server of Exchange 2000 upgrade its databases, which can take hours.
    timeout: "{{ exchange_roll_database_timeout if item.upgrades | default(false) else exchange_roll_group_timeout }}"
    step: "{{ item }}"
  loop: "{{ exchange_roll_steps }}"
  loop_control:
    label: "{{ item.object }} to {{ item.node }}"
    break_when: exchange_roll_moved is failed
  register: exchange_roll_moved
