# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Runs the planned update on simulated servers, on the control node. estate.yml has written their model before.

- name: Rehearse the update on the model
  mailops.exchange.dress_rehearsal:
    estate: "{{ dress_rehearsal_estate.path }}"
    plan: "{{ exchange_roll_planned.plan }}"
    schedule: "{{ exchange_roll_planned.schedule }}"
    start_after: "{{ exchange_roll_run.start_after }}"
    stop_after: "{{ exchange_roll_run.stop_after }}"
    gates: "{{ preflight_judged.gates | default([]) }}" # the results of the preflight checks
    not_modelled: "{{ dress_rehearsal_estate.not_modelled }}"
    hooks: "{{ exchange_roll_hooks }}"
    faults: "{{ dress_rehearsal_faults }}"
    mishaps: "{{ dress_rehearsal_mishaps }}" # the number of further runs, each with a random fault
    seed: "{{ dress_rehearsal_seed }}"
  delegate_to: localhost
  register: dress_rehearsal_played
  run_once: true
  check_mode: false # This only changes the model.

# In AWX, the report becomes a job artifact, for the approver of the plan and for the job that applies the plan.
- name: Pass the report on to the next jobs of a workflow
  ansible.builtin.set_stats:
    data:
      dress_rehearsal: "{{ dress_rehearsal_played.report }}"
  run_once: true

- name: Fail if the rehearsal did not succeed
  ansible.builtin.assert:
    that: dress_rehearsal_played.well # The simulated update has succeeded.
    quiet: true
    fail_msg: >-
      The update did not succeed on the model of the servers. For the cause, see the report above{{
      ' and ' ~ dress_rehearsal_played.page if dress_rehearsal_played.page else '' }}.
  run_once: true
