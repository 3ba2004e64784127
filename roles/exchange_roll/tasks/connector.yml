# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Upgrades Active Directory Connector, which a service pack's Setup leaves out, and compares its schema maps with their
# earlier export. The roles for Exchange 5.5 to 2003 include this after the service pack.
# exchange_roll_turn is this server's part of the plan.
# exchange_roll_step_file picks the file for the step in exchange_roll_steps: steps/STEP.yml, or your replacement.

- name: Page the operator for the upgrade of Active Directory Connector
  ansible.builtin.include_tasks: notify_operator.yml
  vars: &exchange_roll_upgrade
    exchange_roll_steps: "{{ exchange_roll_turn.steps | selectattr('step', 'eq', 'upgrade_connector') | list }}"
  # You have a hook that pages the operator, and no custom tasks replace the upgrade.
  when: exchange_roll_pages and 'upgrade_connector' not in exchange_roll_step_tasks

- name: Upgrade Active Directory Connector from the service pack
  ansible.builtin.include_tasks: "{{ exchange_roll_step_file }}"
  vars: *exchange_roll_upgrade

- name: Compare the schema maps with those from before the upgrade
  ansible.builtin.include_tasks: "{{ exchange_roll_step_file }}"
  vars:
    exchange_roll_steps: "{{ exchange_roll_turn.steps | selectattr('step', 'eq', 'compare_schema_maps') | list }}"
  when: exchange_roll_steps | length > 0
