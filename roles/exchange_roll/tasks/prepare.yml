# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Prepares the servers while all are in service. With strategy linear they do so together, so that none begins before
# Active Directory is prepared. A copy can outlast the maintenance window. After its end, a server is only prepared if
# its interrupted update has to be finished, and Active Directory is never prepared.

# These do not change during a run. As facts they are not computed again for every task.
- name: Record what the plan has for the server, and whether it may be updated
  ansible.builtin.set_fact:
    exchange_roll_turn: "{{ exchange_roll_turn }}"
    exchange_roll_failed_checks: "{{ exchange_roll_failed_checks }}"
    exchange_roll_in_progress: "{{ exchange_roll_in_progress }}"

- name: Prepare the server
  vars:
    # A server with failed preflight checks only saves where its databases or virtual servers are.
    exchange_roll_prepare: >-
      {{ exchange_roll_current.prepare[inventory_hostname] | default([])
      | selectattr('step', 'eq', exchange_roll_preparation) | list }}
    exchange_roll_steps: >-
      {{ [] if exchange_roll_prepare | length == 0 or (exchange_roll_preparation in ['prepare_directory', 'stage_package']
      and exchange_roll_failed_checks | length > 0) else exchange_roll_prepare }}
  block:
    - name: Record that Active Directory stays unprepared, because the maintenance window has ended
      ansible.builtin.set_fact:
        exchange_roll_directory_left: true
      vars: &exchange_roll_directory_step
        exchange_roll_preparation: prepare_directory
      delegate_to: localhost
      delegate_facts: true
      when:
        - exchange_roll_steps | length > 0
        - exchange_roll_window_closed

    - name: Prepare Active Directory for a cumulative update (directory_preparation)
      ansible.builtin.include_tasks: "{{ exchange_roll_step_file }}"
      vars: *exchange_roll_directory_step
      when:
        - exchange_roll_steps | length > 0
        - hostvars['localhost']['exchange_roll_directory_left'] is undefined

    - name: Copy the packages (update_package)
      ansible.builtin.include_tasks: "{{ exchange_roll_step_file }}"
      vars:
        exchange_roll_preparation: stage_package
      when: &exchange_roll_due exchange_roll_steps | length > 0 and not exchange_roll_postponed

    - name: Up to Exchange 2003, save the owners of the groups, the schema maps and the tuning (host_note and others)
      ansible.builtin.include_tasks: "{{ exchange_roll_step_file }}"
      loop: >-
        {{ [] if exchange_roll_postponed else exchange_roll_current.prepare[inventory_hostname] | default([])
        | selectattr('step', 'in', ['note_owners', 'export_schema_maps', 'save_tuning']) | list }}
      loop_control:
        loop_var: exchange_roll_saving
        label: "{{ exchange_roll_saving.words }}"
      vars:
        exchange_roll_preparation: "{{ exchange_roll_saving.step }}"

    - name: Save where the databases are active, and pause the DAG's automatic failback (dag_hold)
      ansible.builtin.include_tasks: "{{ exchange_roll_step_file }}"
      vars:
        exchange_roll_preparation: note_databases
      when: *exchange_roll_due

    - name: Record that the server is prepared
      ansible.builtin.set_fact:
        exchange_roll_prepared: true

  # The host drops out of the run. If all hosts do so, the end of the playbook does not run.
  always:
    - name: Release the lock, because the server is not prepared
      ansible.builtin.include_tasks: lock_release.yml
      when: exchange_roll_prepared is undefined

    - name: Run the always hook, because the run ends here
      ansible.builtin.include_tasks: always.yml
      run_once: true
      when:
        - hostvars['localhost']['exchange_roll_always_due'] | default(false)
        - ansible_play_hosts_all | map('extract', hostvars) | selectattr('exchange_roll_prepared', 'defined') | list | length == 0
