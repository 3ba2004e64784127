# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Stops the run in a user's own play. standalone.yml includes this file if an update has failed, or the play is refused.
# The role is about to fail, and has to prepare for two cases:
# - The user's play has no rescue. No later play will run, so one server first releases all locks and reports.
# - The user's play rescues the failure. A handler then keeps the next batch from beginning.

# Custom tasks can abort an update so that no rescue runs. A later play restores that server, but only if this play
# does not fail. exchange_roll_stop_in_wave says whether, why and how the run stops at this server.
- name: End the play without failing, if custom tasks have cut the update of another server short
  ansible.builtin.meta: end_play
  when: exchange_roll_stop_in_wave.needs_later_play

- name: End the run, and fail
  vars:
    # One server ends the run for all: the first that gets here after the role has finished on every server.
    exchange_roll_ends_run: >-
      {{ exchange_roll_stop_in_wave.ends_run
         and exchange_roll_run | mailops.exchange.is_first_to_end(inventory_hostname) }}
    # play_check (standalone.yml) returns `overrides` if it refuses the play's own check_mode or delegate_to.
    exchange_roll_play_keywords_are_accepted: "{{ not exchange_roll_play.overrides | default({}) }}"
    exchange_roll_play_keywords_are_refused: "{{ exchange_roll_play.overrides | default({}) | length > 0 }}"
  block:
    - name: End the run for all servers
      ansible.builtin.include_tasks: run/early_end.yml
      when: exchange_roll_ends_run and exchange_roll_play_keywords_are_accepted

    - name: End the run for all servers, overriding the play's check_mode and delegate_to
      ansible.builtin.include_tasks:
        file: run/early_end.yml
        apply:
          check_mode: "{{ exchange_roll_play.overrides.check_mode }}"
          delegate_to: "{{ inventory_hostname }}"
      when: exchange_roll_ends_run and exchange_roll_play_keywords_are_refused

    - name: Stop the run with the reason
      ansible.builtin.fail:
        msg: "{{ exchange_roll_stop_in_wave.why }}"
      vars:
        listed_in_last_lines: true # For the callback: the summary at the end of the run shows this.
      when: exchange_roll_stop_in_wave.why | length > 0 # Empty if only another server has failed

  # The handler is notified last: run/early_end.yml runs your hooks, which may flush all handlers.
  always:
    - name: Notify the handler that makes this batch the last one
      ansible.builtin.assert: # Does nothing. `notify` needs a task that reports a change.
        that: true
        quiet: true
      changed_when: true
      # `section` is where the user's play calls the role: pre_tasks, tasks or post_tasks.
      notify: The Exchange run stops after {{ exchange_roll_play.section | default('tasks') }}
