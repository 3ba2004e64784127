# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The hook always, once in a run. If it fails, that is reported with the other problems.

- name: Run the always hook
  block:
    - name: Record that the always hook has started
      ansible.builtin.set_fact:
        exchange_roll_always_due: false
      delegate_to: localhost
      delegate_facts: true

    - name: Run the custom tasks that end every run
      ansible.builtin.include_tasks: hook.yml
      vars:
        exchange_roll_hook: always
        exchange_roll_saved_on: "{{ exchange_roll_first_server + exchange_roll_pending.always }}"
        exchange_roll_problems: >-
          {{ ansible_play_hosts_all | map('extract', hostvars) | map(attribute='exchange_roll_stopped', default='') | select | unique | list
          or (['The run is not complete: see its output and its change record.'] if exchange_roll_outcome == 'stopped' else []) }}
        exchange_roll_outcome: >-
          {{ 'stopped' if exchange_roll_begun is undefined or (exchange_roll_progress.open + exchange_roll_progress.dropped) | length > 0
          else 'done' }}

  rescue:
    - name: Record what went wrong
      ansible.builtin.set_fact:
        exchange_roll_stopped: "{{ exchange_roll_stopped ~ ' ' if exchange_roll_stopped is defined else '' }}{{ exchange_roll_failure }}"
