# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Runs "Upgrade Exchange Virtual Server" in an Exchange 2003 cluster, by an operator or by a custom command.
# Custom tasks (mailops_exchange_step_tasks) can include this file.
# If your hook `attention` pages operators, this step runs twice. In the first pass, exchange_roll_only_calls_operator is
# true: the module only shows its prompt, and gets no `step` to record. The second pass waits for the work.
# Parameters: exchange_roll_only_calls_operator, exchange_roll_step (from the plan). A step's `object` is a cluster group.

# The upgrade fails with c1037b44 unless it runs on the node that owns the virtual server.
- name: Upgrade the virtual server on the updated node (KB 328839, clusters)
  mailops.exchange.virtual_server:
    group: "{{ exchange_roll_step.object }}"
    update: "{{ exchange_roll_step['update'] }}"
    method: "{{ exchange_roll_upgrade_method }}"
    command: "{{ exchange_roll_upgrade_command }}"
    call: "{{ exchange_roll_call }}" # For manual work: whether to prompt the operator, wait for the work, or both
    step: "{{ omit if exchange_roll_only_calls_operator else exchange_roll_step }}"
  delegate_to: "{{ exchange_roll_step.node_host }}" # The owning node, which can be another updated node
  register: exchange_roll_asked # notify_operator.yml passes the prompt in this result to the hook.
