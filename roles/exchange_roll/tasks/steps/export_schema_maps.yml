# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Prepares the upgrade of Active Directory Connector: copies customized map files to the server, and saves the schema
# maps next to the change record. prepare.yml includes this file before anything is stopped.
# Parameters: exchange_roll_steps (from the plan).

- name: Copy the customized map files of Active Directory Connector to the server
  mailops.exchange.adc_upgrade:
    state: staged
  when: exchange_roll_steps | length > 0 and exchange_roll_connector_maps | length > 0

- name: Save the schema maps of Active Directory Connector
  mailops.exchange.adc_schema_maps:
    state: exported
    host: "{{ inventory_hostname }}"
    # If an earlier run has started the connector's Setup, the export of that run is kept.
    begun: "{{ exchange_roll_facts.connector.begun | default(false) }}"
    step: "{{ item }}"
  loop: "{{ exchange_roll_steps }}"
  loop_control:
    label: "{{ item.object }}"
