# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Prepares the schema, the organization and the domains for a cumulative update. One server does that for all.
# run/directory.yml includes this file.
# If you page your operators, the first task runs this file once more with exchange_roll_only_calls_operator.
# That inner pass only shows the prompt for any manual work, and records no step. The outer pass waits for the work.
# Parameters: exchange_roll_only_calls_operator, exchange_roll_step, exchange_roll_steps. A step's `object` is the update.

- name: Check for manual work and page the operator about it, if the site uses paging
  ansible.builtin.include_tasks: notify_operator.yml
  when:
    - exchange_roll_steps | length > 0 # The plan has chosen this server to prepare Active Directory.
    - exchange_roll_pages
    - not exchange_roll_only_calls_operator # This is the outer pass.

- name: Prepare Active Directory, and wait for replication to every domain controller
  mailops.exchange.directory_preparation:
    update: "{{ exchange_roll_step.object }}"
    addresses: "{{ exchange_roll_controllers | mailops.exchange.of_hosts(hostvars, 'ansible_host', '') }}"
    call: "{{ exchange_roll_call }}" # For manual work: whether to prompt the operator, wait for the work, or both
    step: "{{ omit if exchange_roll_only_calls_operator else exchange_roll_step }}"
  register: exchange_roll_asked # notify_operator.yml passes the prompt in this result to the hook.
  when: exchange_roll_steps | length > 0
