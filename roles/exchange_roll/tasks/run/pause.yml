# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Waits for exchange_roll_pause seconds, once for all servers. window.yml uses this file to wait for the maintenance
# window, and the role preflight before it repeats its checks.
# The wait is a loop of three-minute items, each of which is an event of the job. In some clusters of Kubernetes, AWX
# loses jobs that report nothing for five minutes (https://github.com/ansible/awx/issues/12530).

# Each item takes a little longer than its timeout. Over days that adds up, so the loop stops at a fixed time.
- name: Record when the wait ends
  ansible.builtin.set_fact:
    exchange_roll_pause_end: "{{ now().timestamp() + exchange_roll_pause | int }}"
  run_once: true

- name: Wait on the control node
  ansible.builtin.wait_for:
    timeout: "{{ [[exchange_roll_pause_left | int + 1, 1] | max, 180] | min }}" # What is left, from 1 to 180 seconds
  loop: "{{ range(0, exchange_roll_pause | int + 86400, 180) | list }}" # A day to spare, if the clock is set back
  loop_control:
    break_when: now().timestamp() >= exchange_roll_pause_end | float
  delegate_to: localhost
  run_once: true
  vars:
    exchange_roll_pause_left: "{{ exchange_roll_pause_end | float - now().timestamp() }}"
    # group_vars/all may set these for Windows, and variables take precedence over task keywords.
    ansible_connection: local
    ansible_become: false
    ansible_shell_type: sh
    ansible_shell_executable: /bin/sh
    ansible_remote_tmp: "{{ lookup('ansible.builtin.config', 'DEFAULT_LOCAL_TMP') }}"
