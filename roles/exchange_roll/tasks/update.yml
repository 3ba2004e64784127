# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Runs the update procedure of one server: calls the role of its topology with its planned steps, in exchange_roll_todo.
# update_server.yml imports this between the health checks. The role of the front-ends includes it once they are out of
# their pool, and they are then updated like single servers.
# Parameters: exchange_roll_stage, optional. The role cluster_node runs only the steps that `free` a node, or `update`
# it.

# The loop has one item, unless mailops_exchange_step_tasks replaces steps. Then the role runs up to such a step, the
# custom tasks run, and the role continues.
- name: Run the procedure
  ansible.builtin.include_role:
    name: "mailops.exchange.{{ 'exchange_roll' if exchange_roll_section.custom else exchange_roll_topology_role }}"
    tasks_from: "{{ 'custom_step' if exchange_roll_section.custom else 'main' }}"
    rolespec_validate: false
  loop: >-
    {{ exchange_roll_turns
       | mailops.exchange.role_steps(
           exchange_roll_step_tasks,
           exchange_roll_facts,
           exchange_roll_stage | default('')) }}
  loop_control:
    loop_var: exchange_roll_section
    label: "{{ exchange_roll_turn.role }}"
  vars:
    # The role that the plan names, such as exchange_dag or exchange2003_cluster
    exchange_roll_topology_role: "{{ exchange_roll_turn.role | replace('frontend', 'server') }}"
    exchange_roll_todo: "{{ exchange_roll_section.of[inventory_hostname] }}"
    # This server's part of the plan. Front-ends that are updated in parallel all need the same loop, so they get all.
    exchange_roll_turns: >-
      {{ exchange_roll_current.waves[exchange_roll_turn.wave] | map('extract', exchange_roll_current.turns) | list
         if exchange_roll_parallel
         else [exchange_roll_turn] }}

- name: Retry the antivirus and backup agents that could not start without the Information Store
  ansible.builtin.include_tasks: retry_agents.yml
  vars:
    exchange_roll_agents_of: "{{ exchange_roll_turn.retries_agents_of }}"
  when: exchange_roll_turn.retries_agents_of is defined
