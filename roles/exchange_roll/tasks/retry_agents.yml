# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Retries the antivirus and backup agents that have failed in start_agents.yml, now that the Information Store runs on
# their hosts. This time a failure stops the run. update.yml and failback_steps.yml include this.
# Parameters: exchange_roll_agents_of, those hosts. Each has its failed step, if any, in exchange_roll_failed_start.

- name: Start the agents that need the store on other nodes
  mailops.exchange.interfering_services:
    state: restored
    step: "{{ hostvars[item].exchange_roll_failed_start }}"
  delegate_to: "{{ item }}"
  loop: "{{ exchange_roll_agents_of | difference([inventory_hostname]) }}"
  when: hostvars[item].exchange_roll_failed_start | default({}) | length > 0

- name: Start the agents that need the store
  ansible.builtin.include_tasks: "{{ exchange_roll_step_file }}" # steps/start_services.yml, or your replacement
  vars:
    exchange_roll_steps: ["{{ exchange_roll_failed_start }}"]
  when: inventory_hostname in exchange_roll_agents_of and exchange_roll_failed_start | default({}) | length > 0
