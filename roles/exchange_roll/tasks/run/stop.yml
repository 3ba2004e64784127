# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Stops the run in a user's play. The role cannot know whether its failure is rescued. If it is not, no later play runs,
# so the role ends the run first. If it is, the handlers keep the next batch from beginning.

- name: End the play at once, because only a later one can restore a server whose update was cut short
  ansible.builtin.meta: end_play
  when: exchange_roll_stop_in_wave.needs_later_play

- name: End the run, and fail
  vars:
    exchange_roll_ends_run: "{{ exchange_roll_stop_in_wave.ends_run and exchange_roll_run | mailops.exchange.is_first_to_end(inventory_hostname) }}"
  block:
    - name: End the run, if the role has no more work on any server
      ansible.builtin.include_tasks: run/early_end.yml
      when: exchange_roll_ends_run and not exchange_roll_play.overrides | default({})

    - name: End the run in spite of the keyword for which the play is refused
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
      when: exchange_roll_stop_in_wave.why | length > 0

  # Not earlier, because the hooks of the end may run all handlers.
  always:
    - name: Make this batch the last one
      ansible.builtin.assert:
        that: true
        quiet: true
      changed_when: true
      notify: The Exchange run stops after {{ exchange_roll_play.section | default('tasks') }}
