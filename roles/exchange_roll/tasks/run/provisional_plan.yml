# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Makes a plan for the verdict before the maintenance window: the updates, the user downtime, and whether the approved
# digest fits. It is not saved, and the run makes another one when the window opens. start_run includes this file.

- name: Read the front-ends that --limit leaves out
  ansible.builtin.import_tasks: run/front_ends.yml

- name: Make a provisional plan
  mailops.exchange.rolling_plan:
    provisional: true
    updates: "{{ exchange_roll_updates }}"
    estate: "{{ exchange_roll_estate }}"
    addon_commands: "{{ exchange_roll_addon_commands.keys() | list }}"
    gates: "{{ preflight_judged.outlook.gates }}"
    approved_digest: "{{ exchange_roll_approved_plan }}"
    approved_packed: "{{ [approved_plan_packed] if approved_plan_packed | default('', true) else [] }}"
    left_out: "{{ exchange_roll_absent }}" # The servers that --limit excludes
    start_after: "{{ exchange_roll_run.start_after }}"
    stop_after: "{{ exchange_roll_run.stop_after }}"
  run_once: true
  register: exchange_roll_provisional
  failed_when: false # There is time to fix the cause, and the verdict names it.

- name: Forget those front-ends, which may change during the wait
  ansible.builtin.set_fact:
    exchange_roll_elsewhere: {}
  run_once: true
