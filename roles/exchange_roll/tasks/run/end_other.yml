# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Runs a task file on behalf of another server, which runs no tasks now. run/before_outage.yml checks updated servers so.
# After a failure in a user's own play, one server ends the run for all: see run/early_end.yml and run/end_each.yml.
# Facts are set on the other server, but results are registered on this one.
# Parameters:
#   exchange_roll_other  the other server
#   exchange_roll_part   the task file, such as failback.yml

- name: Delegate to the other server
  delegate_to: "{{ exchange_roll_other }}"
  delegate_facts: true
  block:
    - name: Run the task file with the variables of the other server
      ansible.builtin.include_tasks: "{{ exchange_roll_part }}"
      # A delegated task still sees this server's variables, so these are replaced with those of the other server.
      vars:
        # Its name, and its progress in the run
        exchange_roll_subject: "{{ exchange_roll_other }}"
        exchange_roll_state: "{{ hostvars[exchange_roll_other].exchange_roll_state }}"

        # Its load balancer's pool, the kind of load balancer, and its port for clients
        exchange_roll_load_balanced: >-
          {{ hostvars[exchange_roll_other].exchange_roll_rotation.set | default('', true) }}
        exchange_roll_rotation_method: >-
          {{ hostvars[exchange_roll_other].exchange_roll_rotation.method | default('auto', true) }}
        exchange_roll_web_port: "{{ exchange_roll_other | mailops.exchange.host_setting('web_port') }}"

        # Which of its checks stop the run, and its mail test
        exchange_roll_web_failure: "{{ exchange_roll_other | mailops.exchange.host_setting('web_failure') }}"
        exchange_roll_databases_failure: "{{ exchange_roll_other | mailops.exchange.host_setting('databases_failure') }}"
        exchange_roll_copies_failure: "{{ exchange_roll_other | mailops.exchange.host_setting('copies_failure') }}"
        exchange_roll_components_failure: "{{ exchange_roll_other | mailops.exchange.host_setting('components_failure') }}"
        exchange_roll_mail_failure: "{{ exchange_roll_other | mailops.exchange.host_setting('mail_failure') }}"
        exchange_roll_other_mail_port: "{{ exchange_roll_other | mailops.exchange.host_setting('mail_port') }}"
        exchange_roll_mail_test: >-
          {{ (mail_test | default(none) | mailops.exchange.setting('mail_test')
              or exchange_roll_other | mailops.exchange.host_setting('mail_test'))
             | default('', true) }}

        # Its steps that custom tasks replace. Custom tasks cannot be delegated, so a failback that needs them waits.
        exchange_roll_step_tasks: "{{ exchange_roll_other | mailops.exchange.host_setting('step_tasks') }}"
        exchange_roll_impossible_steps: "{{ exchange_roll_step_tasks | list }}"

        # How it runs Exchange's cmdlets, on which servers, and with which account
        exchange_roll_cmdlets: "{{ exchange_roll_other | mailops.exchange.host_setting('cmdlets') }}"
        exchange_roll_shell: >-
          {{ exchange_roll_shell_servers | mailops.exchange.remote_shell(
               hostvars[exchange_roll_other].get('mailops_exchange_shell', mailops_exchange_shell | default(none)),
               ansible_user | default(none),
               ansible_password | default(none),
               exchange_roll_turn.shells | default([]),
               host=hostvars[exchange_roll_other]) }}

  rescue:
    - name: Record what went wrong
      ansible.builtin.set_fact:
        exchange_roll_state: >-
          {{ hostvars[exchange_roll_other].exchange_roll_state
             | mailops.exchange.host_after('problem', exchange_roll_failure) }}
