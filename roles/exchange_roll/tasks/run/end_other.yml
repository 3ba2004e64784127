# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Runs one part of the end for another server, with the state and the settings of that server. Facts are set there, but
# results are registered here.
# Parameters: exchange_roll_other, exchange_roll_part.

- name: Stand in for another server
  delegate_to: "{{ exchange_roll_other }}"
  delegate_facts: true
  block:
    - name: Run this part of the end
      ansible.builtin.include_tasks: "{{ exchange_roll_part }}"
      vars:
        exchange_roll_subject: "{{ exchange_roll_other }}"
        exchange_roll_state: "{{ hostvars[exchange_roll_other].exchange_roll_state }}"
        exchange_roll_load_balanced: "{{ hostvars[exchange_roll_other].exchange_roll_rotation.set | default('', true) }}"
        exchange_roll_rotation_method: "{{ hostvars[exchange_roll_other].exchange_roll_rotation.method | default('auto', true) }}"
        exchange_roll_web_port: "{{ exchange_roll_other | mailops.exchange.host_setting('web_port') }}"
        exchange_roll_step_tasks: "{{ exchange_roll_other | mailops.exchange.host_setting('step_tasks') }}"
        exchange_roll_impossible_steps: "{{ exchange_roll_step_tasks | list }}"
        exchange_roll_cmdlets: "{{ exchange_roll_other | mailops.exchange.host_setting('cmdlets') }}"
        exchange_roll_shell: >-
          {{ exchange_roll_shell_servers
          | mailops.exchange.remote_shell(hostvars[exchange_roll_other].get('mailops_exchange_shell', mailops_exchange_shell | default(none)),
          ansible_user | default(none), ansible_password | default(none), exchange_roll_turn.shells | default([]), host=hostvars[exchange_roll_other]) }}

  rescue:
    - name: Record what went wrong
      ansible.builtin.set_fact:
        exchange_roll_state: "{{ hostvars[exchange_roll_other].exchange_roll_state | mailops.exchange.host_after('problem', exchange_roll_failure) }}"
