# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Asks Windows Update whether it offers updates of Exchange, and installs nothing. The playbooks ready, apply and
# verify run this file unless the built-in update windows-updates is specified, whose check makes the same search.
# If the search fails, the run knows only the updates in the collection's catalogue.
# Parameters, all optional:
#   update_tasks_seconds        the time limit in place of mailops_exchange_install_timeout
#   update_tasks_after_updates  true at the end of a run

# check_one.yml looks up its task files in exchange_roll_facts.update_tasks. `exchange_search` has their paths, from
# when the server was read.
- name: Add the task files of the search to the facts of the server # noqa: var-naming[no-role-prefix]
  ansible.builtin.set_fact:
    exchange_roll_facts: &exchange_roll_facts >-
      {{ exchange_roll_facts | combine({'update_tasks': {'windows-updates': update_tasks_search}}, recursive=true) }}
    exchange_roll_found: *exchange_roll_facts # The same facts, under the name that custom tasks use
  vars:
    update_tasks_search: >-
      {{ exchange_roll_host_info.exchange_search
         | combine({'after_updates': true} if update_tasks_after_updates | default(false) else {}) }}

- name: Search for updates of Exchange
  ansible.builtin.include_tasks: check_one.yml
  vars:
    update_tasks_key: windows-updates
    update_tasks_optional: true # A failed search is not repeated.
