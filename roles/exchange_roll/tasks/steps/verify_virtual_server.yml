# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Checks a virtual server of Exchange 5.5 or 2003 after its update. Exchange 2000 has verify_upgraded.yml.
# Only custom tasks (mailops_exchange_step_tasks) include this file. The roles call the module themselves.
# Parameters: exchange_roll_steps (from the plan). A step's `object` is a cluster group.

# Exchange 5.5 shows its version only on the owning node, so its steps name that node in `node_host`.
# Steps for Exchange 2003 have no `node_host`: the upgrade of the virtual server has already checked the version.
- name: Check that the virtual server is online on the updated node
  mailops.exchange.cluster_info:
    expect:
      group: "{{ item.object }}"
      owner: "{{ item.after.owner }}"
      state: online
      version: "{{ item.after.version if item.node_host is defined else omit }}"
    step: "{{ item }}"
  loop: "{{ exchange_roll_steps }}"
  loop_control:
    label: "{{ item.object }}"
  delegate_to: "{{ item.node_host | default(omit) }}"
