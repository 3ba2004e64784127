# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Runs your custom tasks for the hooks that the caller lists in exchange_maintenance_places, such as before_run.
# Hooks are written for updates, so they get the same variables here, with a plan for this one server.

- name: Run the hooks
  ansible.builtin.include_role:
    name: mailops.exchange.exchange_roll
    tasks_from: hook
    rolespec_validate: false
  loop: "{{ exchange_maintenance_places | select('in', exchange_maintenance_hooks) | list }}"
  loop_control:
    loop_var: exchange_maintenance_place
  vars:
    exchange_roll_hook: "{{ exchange_maintenance_place }}"
    exchange_roll_current: "{{ exchange_maintenance_plan }}" # The whole plan
    exchange_roll_turn: "{{ exchange_maintenance_plan.turns[inventory_hostname] }}" # This server's part of the plan
    exchange_roll_shell: "{{ exchange_maintenance_shell }}" # Where Exchange cmdlets run
    exchange_roll_wave: 0
    exchange_roll_outcome: "{{ 'done' if exchange_maintenance_done else 'stopped' }}"
    exchange_roll_problems: "{{ [exchange_maintenance_failure] | select | list }}"
