# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Stops the run in a user's own play. standalone.yml includes this file if an update has failed, or the play is refused.
# The role fails, and cannot know whether the user's play rescues that. If not, no later play runs, so one server first
# ends the run for all (run/early_end.yml). If so, handlers/stop.yml keeps the next batch from beginning.

- name: End the play at once, because only a later one can restore a server whose update was cut short
  ansible.builtin.meta: end_play
  when: exchange_roll_stop_in_wave.needs_later_play

- name: End the run, and fail
  vars:
    # True on one server only, when the whole batch has left the role
    exchange_roll_ends_run: >-
      {{ exchange_roll_stop_in_wave.ends_run
         and exchange_roll_run | mailops.exchange.is_first_to_end(inventory_hostname) }}
  block:
    - name: End the run, if the role has no more work on any server
      ansible.builtin.include_tasks: run/early_end.yml
      when: exchange_roll_ends_run and not exchange_roll_play.overrides | default({})

    - name: End the run without the play's check_mode or delegate_to, if the play is refused for these
      ansible.builtin.include_tasks:
        file: run/early_end.yml
        apply:
          check_mode: "{{ exchange_roll_play.overrides.check_mode }}"
          delegate_to: "{{ inventory_hostname }}"
      when: exchange_roll_ends_run and exchange_roll_play.overrides | default({}) | length > 0

    - name: Stop the run with the reason
      ansible.builtin.fail:
        msg: "{{ exchange_roll_stop_in_wave.why }}"
      vars:
        listed_in_last_lines: true
      when: exchange_roll_stop_in_wave.why | length > 0 # Empty if this server is done, and another one has failed

  # Not earlier, because the hooks of the end may run all handlers.
  always:
    - name: Notify the handler that makes this batch the last one
      ansible.builtin.assert:
        that: true
        quiet: true
      changed_when: true
      notify: The Exchange run stops after {{ exchange_roll_play.section | default('tasks') }}
