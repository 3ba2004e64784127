# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Returns a server with Exchange 2003 or earlier to service, if a run was interrupted before its Setup had started. It
# needs no plan, and moves no cluster group. run/interrupted_server.yml includes this file.
# Each `step` is an entry for the change record: exchange_roll_return_step (the host and the reason), plus a name.
# Parameters: exchange_roll_return (its key custom_steps says whether custom tasks may replace steps).

- name: Restore what was stopped
  block:
    - name: Run any custom tasks that replace the step start_services
      ansible.builtin.include_tasks: run/way_back_step.yml
      vars:
        exchange_roll_steps:
          - "{{ exchange_roll_return_step | combine({'step': 'start_services'}) }}"
      when: exchange_roll_return.custom_steps

    # This also runs after the custom tasks, because they may have failed.
    - name: Start antivirus and backup agents, before the server takes mail
      mailops.exchange.interfering_services: &start_agents
        state: restored
        step: "{{ exchange_roll_return_step | combine({'step': 'start_services'}) }}"
      register: exchange_roll_agents
      ignore_errors: true # An agent may need Exchange's services, so `always` tries again.

    - name: Start the services of Exchange 5.5 again
      mailops.exchange.exchange_services:
        state: restored
        step: "{{ exchange_roll_return_step | combine({'step': 'start_exchange'}) }}"
      vars:
        exchange_roll_state_file_lists_services: "{{ exchange_roll_facts.exchange55.note | default(none) is mapping }}"
      when: exchange_roll_state_file_lists_services

    - name: Start the Cluster service again
      mailops.exchange.cluster_service:
        state: started
        step: >-
          {{ exchange_roll_return_step | combine({
               'step': 'start_cluster_service',
               'object': exchange_roll_facts.exchange.computer_name}) }}
      when: exchange_roll_facts.exchange.clustered

    - name: Put the front-end back into its pool, unless the other members have another version
      ansible.builtin.include_tasks: run/way_back_pool.yml
      vars:
        # The preflight checks list in `joins_pool` the drained front-ends whose pool has no other version.
        exchange_roll_preflight_allows_joining: >-
          {{ inventory_hostname in exchange_roll_gates | map(attribute='joins_pool', default=[]) | flatten }}
      when: exchange_roll_preflight_allows_joining

  always:
    - name: Start the agents that need Exchange's services
      mailops.exchange.interfering_services: *start_agents
      when: exchange_roll_agents is failed
