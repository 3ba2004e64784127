# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Checks a virtual server of Exchange 2000, which upgrades itself as it comes online on an updated node. This is the
# step verify_virtual_server for that version.
# Only custom tasks (mailops_exchange_step_tasks) include this file. The roles call the module themselves.
# Parameters: exchange_roll_steps (from the plan). A step's `object` is a cluster group.

- name: Check that the virtual server is online on the updated node and that the directory shows its version
  mailops.exchange.virtual_server:
    state: verified
    group: "{{ item.object }}"
    owner: "{{ item.after.owner }}"
    update: "{{ exchange_roll_cluster_update }}"
    timeout: "{{ exchange_roll_group_timeout }}"
    step: "{{ item }}"
  loop: "{{ exchange_roll_steps }}"
  loop_control:
    label: "{{ item.object }}"
