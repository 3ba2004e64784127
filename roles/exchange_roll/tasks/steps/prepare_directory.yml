# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Prepares the schema, the organization and the domains for a cumulative update. One server does that for all.
# run/directory.yml includes this file. With an attention hook, notify_operator.yml includes it again, only to prompt
# the operator without waiting.
# Parameters: exchange_roll_calls_only, exchange_roll_step, exchange_roll_steps. A step's `object` is the update.

- name: Page the operator, if Active Directory is prepared by hand
  ansible.builtin.include_tasks: notify_operator.yml
  when: exchange_roll_steps | length > 0 and exchange_roll_pages and not exchange_roll_only_calls_operator

- name: Prepare Active Directory, and wait for replication to every domain controller
  mailops.exchange.directory_preparation:
    update: "{{ exchange_roll_step.object }}"
    addresses: "{{ exchange_roll_controllers | mailops.exchange.of_hosts(hostvars, 'ansible_host', '') }}"
    call: "{{ exchange_roll_call }}"
    step: "{{ omit if exchange_roll_only_calls_operator else exchange_roll_step }}"
  register: exchange_roll_asked
  when: exchange_roll_steps | length > 0
