# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Upgrades Active Directory Connector, which has a Setup of its own on the service pack's media.
# connector.yml includes this file.
# If your hook `attention` pages operators, this step runs twice. In the first pass, exchange_roll_only_calls_operator is
# true: the module only shows its prompt, and gets no `step` to record. The second pass waits for the work.
# Parameters: exchange_roll_only_calls_operator, exchange_roll_step (from the plan).

- name: Upgrade Active Directory Connector from the service pack
  mailops.exchange.adc_upgrade:
    updates: "{{ exchange_roll_updates }}"
    # Whether the operator accepts that default schema maps replace customized ones, by confirmation or override
    maps_stated: >-
      {{ (exchange_roll_connector_check.statement or exchange_roll_connector_check.overridden)
         is ansible.builtin.truthy }}
    verify: "{{ exchange_roll_verify_package }}"
    call: "{{ exchange_roll_call }}" # For manual work: whether to prompt the operator, wait for the work, or both
    step: "{{ omit if exchange_roll_only_calls_operator else exchange_roll_step }}"
  vars:
    # This server's result of the preflight check `connector`. exchange_roll_gates has the results of all checks.
    exchange_roll_connector_check: >-
      {{ exchange_roll_gates
         | selectattr('id', 'eq', 'connector')
         | selectattr('host', 'eq', inventory_hostname)
         | first
         | default({'statement': none, 'overridden': none}) }}
  register: exchange_roll_asked # notify_operator.yml passes the prompt in this result to the hook.
