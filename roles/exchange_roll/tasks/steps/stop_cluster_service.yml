# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Stops the Cluster service on a node that owns no virtual server, before an installer runs. before_install.yml includes
# this file between two updates, and custom tasks (mailops_exchange_step_tasks) can include it, too.
# Parameters: exchange_roll_steps (from the plan).

- name: Stop the Cluster service (KB 328839, clusters)
  mailops.exchange.cluster_service:
    state: stopped
    step: "{{ item }}"
  loop: "{{ exchange_roll_steps }}"
  loop_control:
    label: "{{ item.object }}"
    break_when: exchange_roll_result is failed
  register: exchange_roll_result
