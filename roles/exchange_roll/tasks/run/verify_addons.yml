# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Read-only. No run can upgrade an add-on of Exchange 5.5 without its files. That is a follow-up task, and no unfinished update.

- name: List the old add-ons whose files were not supplied
  mailops.exchange.exchange_addon:
    name: "{{ item }}"
    updates: "{{ exchange_roll_updates }}"
  loop: "{{ exchange_roll_server.old_addons }}"
  check_mode: true
  changed_when: false
  failed_when: false # Then the plan decides.
  ignore_unreachable: true
  register: exchange_roll_old_addons

- name: Leave them out of the comparison with the updates
  ansible.builtin.set_fact:
    exchange_roll_facts: &exchange_roll_facts "{{ exchange_roll_facts | combine({'exchange55': {'addons': {item: {'due': false}}}}, recursive=true) }}"
    exchange_roll_found: *exchange_roll_facts # Its released name
  loop: "{{ exchange_roll_old_addons.results | selectattr('due', 'defined') | map(attribute='item') }}"
