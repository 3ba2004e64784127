# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The preparations of the plan, while everything is in service. With strategy linear, all servers run the same list
# together, so that none begins before Active Directory is prepared. A server skips parts that it does not have.

- name: Prepare the server
  block:
    # Each item holds the host's whole list, as in hook.yml. Custom tasks of one server make its list differ.
    - name: Prepare the server
      ansible.builtin.include_tasks: prepare_part.yml
      loop: "{{ exchange_roll_preparations | product([exchange_roll_preparations]) | map('list') | list }}"
      loop_control:
        loop_var: exchange_roll_preparation
        label: "{{ exchange_roll_part.label }}"
      vars:
        exchange_roll_preparations: "{{ exchange_roll_current | mailops.exchange.prepare_parts(exchange_roll_step_tasks, exchange_roll_pages) }}"
        exchange_roll_part: "{{ exchange_roll_preparation[0] }}"
        exchange_roll_steps: "{{ exchange_roll_prepare | selectattr('step', 'eq', exchange_roll_part.word) | list }}"

    - name: Record that the server is prepared
      ansible.builtin.set_fact:
        exchange_roll_prepared: true

  # The host drops out of the run. If all hosts do so, the end of the playbook does not run.
  always:
    - name: Release the server, because it is not prepared
      ansible.builtin.include_tasks: give_back.yml
      when: exchange_roll_prepared is undefined
