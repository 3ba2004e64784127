# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Starts the Cluster service after a node's update, and waits until the node has joined the cluster.
# Only custom tasks (mailops_exchange_step_tasks) include this file. The roles call the module themselves.
# Parameters: exchange_roll_steps (from the plan).

- name: Start the Cluster service on the updated node (KB 328839, clusters)
  mailops.exchange.cluster_service:
    state: started
    # The updates planned for this node. The module does not start the service while one of their installers is running.
    updates: >-
      {{ exchange_roll_turn.steps | selectattr('step', 'eq', 'install_update') | map(attribute='object') | list }}
    step: "{{ item }}"
  loop: "{{ exchange_roll_steps }}"
  loop_control:
    label: "{{ item.object }}"
