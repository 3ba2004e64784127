# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Reports what the upgrade of Active Directory Connector has changed in its schema maps. connector.yml includes this
# file after that upgrade.
# Parameters: exchange_roll_steps (from the plan).

- name: Compare the schema maps with those from before the upgrade
  mailops.exchange.adc_schema_maps:
    state: compared
    host: "{{ inventory_hostname }}"
    step: "{{ item }}"
  loop: "{{ exchange_roll_steps }}"
  loop_control:
    label: "{{ item.object }}"

- name: Remove the files that the upgrade of Active Directory Connector left behind
  mailops.exchange.adc_upgrade:
    state: cleared
