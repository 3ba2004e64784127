# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# After a service pack: upgrades Mailbox Manager or InterOrg Replication. exchange55_server_addon is the planned step,
# and its `object` is the name of the add-on.

- name: If the site pages operators, page one for any manual work on the add-on
  ansible.builtin.include_role:
    name: mailops.exchange.exchange_roll
    tasks_from: notify_operator
    rolespec_validate: false
  vars:
    exchange_roll_steps: ["{{ exchange55_server_addon }}"]
  when: exchange_roll_pages

- name: Upgrade the add-on from the service pack
  mailops.exchange.exchange_addon:
    name: "{{ exchange55_server_addon.object }}"
    updates: ["{{ exchange55_server_addon['update'] }}"]
    command: "{{ exchange_roll_addon_commands[exchange55_server_addon.object] | default(omit) }}"
    verify: "{{ exchange_roll_verify_package }}"
    call: "{{ exchange_roll_call }}" # Tells the module whether the task above has already prompted the operator.
    step: "{{ exchange55_server_addon }}"
  # exchange_roll reads from this result whether a prompt for the operator is open.
  register: exchange_roll_asked # noqa: var-naming[no-role-prefix]
