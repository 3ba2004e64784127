# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Upgrades an add-on of Exchange 5.5 that the service pack leaves out.
# Custom tasks (mailops_exchange_step_tasks) can include this file.
# If your hook `attention` pages operators, this step runs twice. In the first pass, exchange_roll_only_calls_operator is
# true: the module only shows its prompt, and gets no `step` to record. The second pass waits for the work.
# Parameters: exchange_roll_only_calls_operator, exchange_roll_step (from the plan). A step's `object` is the add-on.

- name: Upgrade Mailbox Manager or InterOrg Replication (KB 328839, Exchange 5.5)
  mailops.exchange.exchange_addon:
    name: "{{ exchange_roll_step.object }}"
    updates:
      - "{{ exchange_roll_step['update'] }}"
    command: "{{ exchange_roll_addon_commands[exchange_roll_step.object] | default(omit) }}"
    verify: "{{ exchange_roll_verify_package }}"
    call: "{{ exchange_roll_call }}" # For manual work: whether to prompt the operator, wait for the work, or both
    step: "{{ omit if exchange_roll_only_calls_operator else exchange_roll_step }}"
  register: exchange_roll_asked # notify_operator.yml passes the prompt in this result to the hook.
