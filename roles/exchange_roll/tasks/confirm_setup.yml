# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Holds the run while a Setup up to Exchange 2003 has neither left a proof of its success nor been confirmed by the
# operator. Include this only where the run keeps no mail offline.
# Parameters, all optional:
#   exchange_roll_setup_host      the server, if it is not this one
#   exchange_roll_hotfix_follows  true between the installers of a server
#   exchange_roll_is_left_open    true at the start of a rerun

- name: Prompt the operator, if a Setup has left no proof of its success
  mailops.exchange.setup_confirmation:
    only_service_pack: "{{ exchange_roll_hotfix_follows | default(false) }}"
    call: only
  delegate_to: >-
    {{ exchange_roll_setup_host if exchange_roll_setup_host | default(inventory_hostname) != inventory_hostname else omit }}
  register: exchange_roll_asked # notify_operator.yml passes the prompt in this result to the hook.

- name: Page the operator, and wait for the confirmation
  ansible.builtin.include_tasks: run/await_confirmation.yml
  when: exchange_roll_asked.call | default(none) is not none
