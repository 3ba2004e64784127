# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Upgrades Active Directory Connector, which has a Setup of its own on the service pack's media.
# connector.yml includes this file. With an attention hook, notify_operator.yml includes it first, only to prompt the
# operator without waiting.
# Parameters: exchange_roll_calls_only, exchange_roll_step (from the plan).

- name: Upgrade Active Directory Connector from the service pack
  mailops.exchange.adc_upgrade:
    updates: "{{ exchange_roll_updates }}"
    # Whether the operator has confirmed or overridden the preflight check of the connector's maps
    maps_stated: >-
      {{ (exchange_roll_connector_check.statement or exchange_roll_connector_check.overridden)
         is ansible.builtin.truthy }}
    verify: "{{ exchange_roll_verify_package }}"
    call: "{{ exchange_roll_call }}"
    step: "{{ omit if exchange_roll_only_calls_operator else exchange_roll_step }}"
  vars:
    exchange_roll_connector_check: >-
      {{ exchange_roll_gates
         | selectattr('id', 'eq', 'connector')
         | selectattr('host', 'eq', inventory_hostname)
         | first
         | default({'statement': none, 'overridden': none}) }}
  register: exchange_roll_asked
