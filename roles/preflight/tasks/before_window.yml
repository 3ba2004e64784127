# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Runs the preflight checks early, before a run waits for its maintenance window. A failed check is only reported,
# because there is time to fix the cause. A server that is out of service is returned to service now, or the run stops.

- name: Return interrupted servers to service, and stop if a server is out of service
  ansible.builtin.import_role:
    name: mailops.exchange.exchange_roll
    tasks_from: before_window
    rolespec_validate: false
  vars:
    exchange_roll_lookback: "{{ preflight_lookback }}" # Hours of the event log to search for backups

- name: Record the settings of this server for the preflight checks
  ansible.builtin.import_tasks: own_options.yml

- name: Report the preflight checks that would stop the run
  ansible.builtin.import_tasks: evaluate.yml
  vars:
    exchange_roll_before_window: true

- name: Stop if --limit excludes a server that an interrupted run has left out of service
  ansible.builtin.fail:
    msg: >-
      The run does not wait for its maintenance window: {{ preflight_left_by_run | join(', ') }} has to return to
      service first, but --limit excludes it.
  vars:
    preflight_left_by_run: "{{ exchange_roll_excluded | mailops.exchange.left_by_run }}"
  when: preflight_left_by_run | length > 0
  run_once: true
