# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Takes the Exchange resources of a virtual server offline for its update (up to Exchange 2003).
# Only custom tasks (mailops_exchange_step_tasks) include this file. The roles call the module themselves.
# Parameters: exchange_roll_steps (from the plan). A step's `object` is a cluster group.

- name: Take every resource offline except IP Address, Network Name and Physical Disk (KB 328839, clusters)
  mailops.exchange.cluster_resource:
    group: "{{ item.object }}"
    state: offline
    step: "{{ item }}"
  loop: "{{ exchange_roll_steps }}"
  loop_control:
    label: "{{ item.object }}"
    break_when: exchange_roll_result is failed
  register: exchange_roll_result
