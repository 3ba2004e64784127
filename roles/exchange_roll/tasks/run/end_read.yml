# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Reads a server once more after a run with problems, so that the final summary and the change record say whether it is
# in service. final_status.yml runs this file after the locks are released.
# Parameters: exchange_roll_subject (the server: this one, or one to which run/end_other.yml delegates).

# For the summary. The next run reads the server with the same module, so both agree on whether it is in service.
- name: Read a server again that may be out of service
  mailops.exchange.host_info:
    updates: "{{ exchange_roll_updates }}"
    verify: size # Check packages by their size only.
    set: "{{ exchange_roll_load_balanced }}" # Its load balancer's pool
    method: "{{ exchange_roll_rotation_method }}"
    front_end: "{{ hostvars[exchange_roll_subject].exchange_roll_facts.front_end | default(omit) }}"
    reach_timeout: 0 # Do not wait for an unreachable server.
    only_state: true
  register: exchange_roll_last_reading
  failed_when: false # After a failed reading, the report uses the last known state.
  ignore_unreachable: true
  when: exchange_roll_due_at_end.reads_again # The server was out of service at the start, or has had a failure.

- name: Read the status of the server for the change record
  mailops.exchange.host_status:
    set: "{{ exchange_roll_load_balanced }}" # Its load balancer's pool
    method: "{{ exchange_roll_rotation_method }}"
    shell: "{{ exchange_roll_shell if exchange_roll_shell.servers else omit }}"
    web_port: "{{ exchange_roll_web_port }}"
  register: exchange_roll_last_status
  ignore_errors: true # The run has yet to report why it has stopped.
  ignore_unreachable: true
  when: exchange_roll_due_at_end.reads_status # The run has begun, and is not complete.

# run/end_other.yml sets delegate_to and delegate_facts, so this copies the registered results to the other server.
- name: Record both readings for the other server
  ansible.builtin.set_fact:
    exchange_roll_last_reading: "{{ exchange_roll_last_reading }}"
    exchange_roll_last_status: "{{ exchange_roll_last_status }}"
  when: exchange_roll_subject != inventory_hostname
