# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Removes the cluster nodes without the update from the possible owners of a virtual server.
# Only custom tasks (mailops_exchange_step_tasks) include this file. The roles call the module themselves.
# Parameters: exchange_roll_steps (from the plan).

# From now on, the virtual server must not move to a node without the update. A failover there would fail with event
# 1025.
- name: Keep the virtual server on nodes of its version
  mailops.exchange.cluster_owners:
    resource: "{{ item.resource }}"
    nodes: "{{ item.nodes }}"
    step: "{{ item }}"
  loop: "{{ exchange_roll_steps }}"
  loop_control:
    label: "{{ item.object }}: {{ item.nodes | join(', ') }}"
    break_when: exchange_roll_result is failed
  register: exchange_roll_result
