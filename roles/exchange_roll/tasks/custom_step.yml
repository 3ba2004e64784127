# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# A step with custom task files (mailops_exchange_step_tasks). They find the step in exchange_roll_step, and can include
# the collection's own file for it.
# Parameters: exchange_roll_return, exchange_roll_step, exchange_roll_steps.

- name: Check that the server may be restarted by other means
  mailops.exchange.host_restart:
    reason: custom tasks
    only_check: true
  when:
    - exchange_roll_step.step | default('') == 'restart_host'
    - exchange_roll_server_was_read
    - not exchange_roll_check_mode
    # Up to Exchange 2003 the check is for a store that may be upgrading its databases.
    - >-
      exchange_roll_is_2013_or_later
      or exchange_roll_facts.exchange.services.MSExchangeIS.state | default('') == 'start_pending'

- name: Check that the server may return to service by other means
  mailops.exchange.exchange_info:
    unfinished_work: wait
  when: exchange_roll_step.step | default('') == 'end_maintenance' and not exchange_roll_check_mode

- name: Check that clients can reach the server
  ansible.builtin.include_tasks: run/pool_check.yml
  when:
    - exchange_roll_step.step | default('') == 'join_rotation'
    - not exchange_roll_on_way_back # The way back has checked it.
    - exchange_roll_step.phase | default('') != 'put_back' # A front-end returns as it has left.

- name: Run the custom tasks for this step
  ansible.builtin.include_tasks:
    file: "{{ 'run/custom_verification.yml' if exchange_roll_step.step == 'verify_host' else 'run/custom_tasks.yml' }}"
  vars:
    exchange_roll_place: step {{ exchange_roll_step.step }}
    exchange_roll_files: >-
      {{ [exchange_roll_step_tasks[exchange_roll_step.step]] | flatten | map('mailops.exchange.control_file', 'mailops_exchange_step_tasks') }}
  when: exchange_roll_steps | length > 0

# When the role continues, its skipped task overwrites the result.
- name: Record that the version has been checked
  ansible.builtin.set_fact:
    exchange_roll_state: "{{ exchange_roll_state | mailops.exchange.host_after('version_checked') }}"
  when: exchange_roll_verified | default({}) | length > 0 and exchange_roll_verified is not skipped
