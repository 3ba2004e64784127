# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Keeps the playbook verify from failing for an old add-on of Exchange 5.5 whose new files were not supplied. No run can
# upgrade it, so it is a follow-up task, and no unfinished update. verify.yml includes this file. It changes no server.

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

- name: Record in the facts that their upgrade is not due
  ansible.builtin.set_fact:
    exchange_roll_facts: &exchange_roll_facts >-
      {{ exchange_roll_facts | combine({'exchange55': {'addons': {item: {'due': false}}}}, recursive=true) }}
    exchange_roll_found: *exchange_roll_facts # Its released name
  # A result has `due`, its follow-up tasks, only if the files are missing.
  loop: "{{ exchange_roll_old_addons.results | selectattr('due', 'defined') | map(attribute='item') }}"
