# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Ends a stopped run inside a user's own play: fails back, cleans up, releases the locks and reports. That is the work
# of the playbook finish_run, which Ansible may not reach after the failure.
# run/stop.yml includes this file on one server. The other servers run no more tasks of the role, so this server
# acts for them by delegation: run/end_other.yml runs the task file exchange_roll_part for exchange_roll_other.

- name: End the run
  vars:
    exchange_roll_alone: true # Tells the included files that this server ends the run for all servers.
    exchange_roll_all_servers: >-
      {{ hostvars['localhost']['exchange_roll_remaining'] | default(ansible_play_hosts_all) }}
    exchange_roll_others: >-
      {{ [] if exchange_roll_check_mode
         else exchange_roll_all_servers | reject('eq', inventory_hostname) | list }}
    # For each DAG or cluster, the server that the plan has chosen to make its failback
    exchange_roll_failback_hosts: "{{ exchange_roll_current.finish.values() | map(attribute='by') | list }}"
  block:
    # Without start_run, the user's playbook imports failback.yml and cleanup.yml itself, which covers this server.
    - name: Make the pending failback in the DAG or cluster of this server
      ansible.builtin.include_tasks: failback.yml
      when: exchange_roll_begun_by_start_run and inventory_hostname in exchange_roll_failback_hosts

    # The other servers do not reach such an import, so this is needed with or without start_run.
    - name: Make the pending failbacks in the other DAGs and clusters
      ansible.builtin.include_tasks: run/end_other.yml
      loop: "{{ exchange_roll_others | select('in', exchange_roll_failback_hosts) | list }}"
      loop_control: &as_other
        loop_var: exchange_roll_other
      vars:
        exchange_roll_part: failback.yml

    - name: Check this server, and clean up
      ansible.builtin.include_tasks: cleanup.yml
      when: exchange_roll_begun_by_start_run

    - name: Check again the other servers that this change has updated
      ansible.builtin.include_tasks: run/end_other.yml
      loop: "{{ exchange_roll_others | select('in', exchange_roll_due_at_end.to_check_again) | list }}"
      loop_control: *as_other
      vars:
        exchange_roll_part: run/check_again.yml
        exchange_roll_moment: end

    - name: Remove the saved database layout from the other members of updated DAGs
      ansible.builtin.include_tasks: run/end_other.yml
      loop: "{{ exchange_roll_others | select('in', exchange_roll_current.members) | list }}"
      loop_control: *as_other
      vars:
        exchange_roll_part: run/end_layout.yml

    - name: Run the always hook, release the locks, and report the status
      ansible.builtin.include_tasks: final_status.yml
      vars:
        # The summary of the servers' facts has to cover the whole run, not only this play.
        exchange_roll_survey: >-
          {{ exchange_roll_all_servers | mailops.exchange.survey(hostvars, exchange_roll_servers) }}

  always:
    - name: Tell all servers that the run has ended
      ansible.builtin.set_fact:
        exchange_roll_run: >-
          {{ exchange_roll_run | mailops.exchange.run_after('stopped', exchange_roll_due_at_end.all_problems) }}
      loop: "{{ exchange_roll_all_servers }}"
      delegate_to: "{{ item }}"
      delegate_facts: true

    - name: Tell finish_run that no work is left, and which servers it has to fail
      ansible.builtin.set_fact:
        exchange_roll_failed_servers: "{{ exchange_roll_due_at_end.failing_hosts }}"
        exchange_roll_remaining: []
      delegate_to: localhost
      delegate_facts: true
