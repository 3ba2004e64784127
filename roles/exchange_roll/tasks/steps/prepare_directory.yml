# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Parameters: exchange_roll_calls_only, exchange_roll_step, exchange_roll_steps.

- name: Page the operator, if Active Directory is prepared by hand
  ansible.builtin.include_tasks: notify_operator.yml
  when: exchange_roll_steps | length > 0 and exchange_roll_pages and not exchange_roll_only_calls_operator

# A cumulative update needs a prepared schema, organization and domains. One server of the run prepares them for all.
- name: Prepare Active Directory, and wait for replication to every domain controller
  mailops.exchange.directory_preparation:
    update: "{{ exchange_roll_step.object }}"
    addresses: "{{ exchange_roll_controllers | mailops.exchange.of_hosts(hostvars, 'ansible_host', '') }}"
    call: "{{ exchange_roll_call }}"
    step: "{{ omit if exchange_roll_only_calls_operator else exchange_roll_step }}"
  register: exchange_roll_asked
  when: exchange_roll_steps | length > 0
