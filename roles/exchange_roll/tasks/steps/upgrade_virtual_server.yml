# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Runs "Upgrade Exchange Virtual Server" in an Exchange 2003 cluster, by an operator or by a custom command.
# Custom tasks (mailops_exchange_step_tasks) can include this file. With an attention hook, notify_operator.yml includes
# it, only to prompt the operator without waiting.
# Parameters: exchange_roll_calls_only, exchange_roll_step (from the plan). A step's `object` is a cluster group.

# The upgrade has to run on the node that owns the virtual server (otherwise it fails with c1037b44). That is not the
# current node if only another updated node is a possible owner.
- name: Upgrade the virtual server on the updated node (KB 328839, clusters)
  mailops.exchange.virtual_server:
    group: "{{ exchange_roll_step.object }}"
    update: "{{ exchange_roll_step['update'] }}"
    method: "{{ exchange_roll_upgrade_method }}"
    command: "{{ exchange_roll_upgrade_command }}"
    call: "{{ exchange_roll_call }}"
    step: "{{ omit if exchange_roll_only_calls_operator else exchange_roll_step }}"
  delegate_to: "{{ exchange_roll_step.node_host }}"
  register: exchange_roll_asked
