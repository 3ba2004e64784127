# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# A state file on a server lists the hooks that are pending there (the module hook_state). Those of a server that is in
# this plan run at their usual place. The plan keeps an update as long as its hook after_installation is pending.

- name: Save the hooks that end this run, in case of an interruption
  mailops.exchange.hook_state:
    pending: "{{ ['after_run', 'always'] | select('in', exchange_roll_hooks) | list }}"
  when:
    - inventory_hostname in exchange_roll_first_server and not exchange_roll_rehearsal
    - "'after_run' in exchange_roll_hooks or 'always' in exchange_roll_hooks"

- name: Record that the always hook is due
  ansible.builtin.set_fact:
    exchange_roll_always_due: true
  delegate_to: localhost
  delegate_facts: true
  run_once: true
  when:
    - "'always' in exchange_roll_hooks"
    - exchange_roll_current.changes or exchange_roll_estate.hosts.values() | map(attribute='pending_hooks', default=[]) | flatten | length > 0

- name: Catch up on the hooks of a server that is updated
  when: inventory_hostname not in exchange_roll_current.turns
  vars:
    exchange_roll_own_pending: "{{ exchange_roll_found.pending_hooks | default([]) }}"
    exchange_roll_saved_on: ["{{ inventory_hostname }}"]
  block:
    - name: Forget the hook of an installation that is no longer part of a run
      mailops.exchange.hook_state:
        finished: [after_installation]
      when: exchange_roll_own_pending | select('match', 'after_installation') | list | length > 0 and not exchange_roll_rehearsal

    - name: Run the custom tasks after this server
      ansible.builtin.include_tasks: hook.yml
      vars:
        exchange_roll_hook: after_turn
        exchange_roll_turn: "{{ exchange_roll_empty_turn }}"
      when: "'after_turn' in exchange_roll_own_pending"

    # While another server is still being updated, the hook follows that wave.
    - name: Run the custom tasks after its wave
      ansible.builtin.include_tasks: hook.yml
      vars:
        exchange_roll_hook: after_wave
        exchange_roll_wave: "{{ (exchange_roll_own_pending | select('match', 'after_wave') | last).split() | last | int }}"
      when:
        - inventory_hostname in exchange_roll_pending.after_wave
        - exchange_roll_estate.hosts.values() | map(attribute='under_way', default=false) | select | list | length == 0
