# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Brings a virtual server online on an updated cluster node (up to Exchange 2003).
# Only custom tasks (mailops_exchange_step_tasks) include this file. The roles call the module themselves.
# Parameters: exchange_roll_steps (from the plan). A step's `object` is a cluster group.

- name: Bring the resources online (KB 328839, clusters)
  mailops.exchange.cluster_resource:
    group: "{{ item.object }}"
    state: online
    timeout: "{{ exchange_roll_online_timeout }}"
    step: "{{ item }}"
  loop: "{{ exchange_roll_steps }}"
  loop_control:
    label: "{{ item.object }}"
