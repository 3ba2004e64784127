# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Evaluates the preflight checks, and repeats them while only running backups keep the run from starting.
# preflight_judged has the outcome: `gates` are the checks, and `wait.readings` is the most repetitions allowed.

- name: Evaluate the preflight checks
  ansible.builtin.import_tasks: evaluate.yml

- name: Wait for running backups, if nothing else keeps the run from starting
  ansible.builtin.include_tasks: backup_wait.yml
  loop: "{{ range(preflight_judged.wait.readings | default(0)) | list }}"
  loop_control:
    loop_var: preflight_reading

# run_once sets the fact for all servers, without a separate copy of the results for each server.
- name: Pass the results on to the plan
  ansible.builtin.set_fact:
    exchange_roll_gates: "{{ preflight_judged.gates }}" # noqa: var-naming[no-role-prefix]
  run_once: true
