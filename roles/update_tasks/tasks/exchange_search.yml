# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# For the playbooks ready and verify, if windows-updates is not specified: asks Windows Update whether it offers updates
# of Exchange. It borrows the check of that update, and installs nothing. A failed search is not repeated: then only the
# catalogue counts.

- name: Add the search to the facts of the server # noqa: var-naming[no-role-prefix]
  ansible.builtin.set_fact:
    exchange_roll_facts: &exchange_roll_facts >-
      {{ exchange_roll_facts
         | combine({'update_tasks': {'windows-updates': exchange_roll_host_info.exchange_search}}, recursive=true) }}
    exchange_roll_found: *exchange_roll_facts # Its released name

- name: Search for updates of Exchange
  ansible.builtin.include_tasks: check_one.yml
  vars:
    update_tasks_key: windows-updates
    update_tasks_optional: true
