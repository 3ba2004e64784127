# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Returns a server with Exchange 2013 or later to service outside of its plan: makes a pending restart, starts the
# antivirus and backup agents, ends maintenance mode, and joins the load balancer's pool.
# The server stays in maintenance mode if an installer is still running or was aborted.
# The role exchange_mailbox_server includes this file after a failure, run/interrupted_server.yml after an interruption,
# and the role exchange_maintenance for the playbook maintenance.
# Parameters: exchange_roll_return, with these keys:
#   occasion      failure or interruption. In the playbook maintenance: left (the operator ends maintenance mode),
#                 restarted or maintenance_failed
#   tell_only     the problems that cause only a warning: databases, copies
#   joins_pool    whether the server goes back into its load balancer's pool
#   pool_role, pool_tasks  optional: another role and task file for joining the pool
#   custom_steps  whether the custom tasks that replace steps run (mailops_exchange_step_tasks)
# The change record needs steps, and the plan has none for this work. exchange_roll_return_step is their template.
# exchange_roll_returns_from_update is false in the playbook maintenance, which has no updates and records no steps.

- name: Check whether an installer is still running, has broken off, or has asked for a restart
  mailops.exchange.exchange_info:
    updates: "{{ exchange_roll_updates if exchange_roll_returns_from_update else omit }}"
    unfinished_work: report
  register: exchange_roll_unfinished
  ignore_errors: true # A server that does not respond is returned to service, too.
  ignore_unreachable: true

# The keys of the result drive the rest of this file:
#   stays            why the server stays in maintenance mode. Empty if it returns to service
#   untouched        an installer may be at work, so no service may be started
#   restarts         a restart is pending, and this run makes it
#   reports_restart  a restart is pending, and is left to the operator (maintenance=left)
#   failure          the error of an interrupted reinstall, or empty
- name: Decide how the server returns
  ansible.builtin.set_fact:
    exchange_roll_way: >-
      {{ exchange_roll_unfinished | mailops.exchange.way_back(
           exchange_roll_return.occasion,
           before=exchange_roll_facts | default({}),
           installed=exchange_roll_installed | default({}),
           restart_due=exchange_roll_state.restart_due) }}

- name: Report why the server stays in maintenance mode
  ansible.builtin.debug:
    msg: "{{ inventory_hostname }} stays in maintenance mode: {{ exchange_roll_way.stays }}"
  vars:
    follow_up_task: true
  when: exchange_roll_way.stays | length > 0

- name: Report that a restart is pending
  ansible.builtin.debug:
    msg: >-
      {{ inventory_hostname }} needs a restart, which maintenance=left does not make.
      {{ exchange_roll_restart_later }}
  vars:
    follow_up_task: true
  when: exchange_roll_way.reports_restart

# Until the restart, Exchange's files are only partly replaced. If the restart fails, the server still returns to
# service, which is better than no mail.
- name: Make the restart that Windows or an installer has asked for
  when: exchange_roll_way.restarts
  block:
    - name: Restart the server (host_restart)
      ansible.builtin.include_role:
        name: mailops.exchange.exchange_roll
        tasks_from: "{{ 'custom_step' if 'restart_host' in exchange_roll_return_custom else 'steps/restart_host' }}"
        rolespec_validate: false
      vars:
        # With boot_time, a server that has restarted in the meantime is not restarted again.
        exchange_roll_steps:
          - >-
            {{ exchange_roll_return_step | combine({
                 'step': 'restart_host',
                 'before': {'restart_pending': true, 'boot_time': exchange_roll_way.boot_time}}) }}

  rescue:
    - name: Report that the restart is still pending
      ansible.builtin.debug:
        msg: >-
          {{ inventory_hostname }} needs a restart after its update, which could not be made.
          {{ exchange_roll_failure }}
          {{ exchange_roll_restart_later }}
      vars:
        follow_up_task: true
        replaces_failure: true # The change record lists this message instead of the failure.

# In this block, each module also runs after the custom tasks that replace its step, because those may have failed.
- name: Restore what was stopped
  when: not exchange_roll_way.untouched # Nothing is started while an installer may be at work.
  block:
    - name: Run any custom tasks that replace the step start_services
      ansible.builtin.include_tasks: run/way_back_step.yml
      vars:
        exchange_roll_steps:
          - "{{ exchange_roll_return_step | combine({'step': 'start_services'}) }}"
      when: exchange_roll_return.custom_steps

    - name: Start antivirus and backup agents, before the server takes mail
      mailops.exchange.interfering_services: &start_agents
        state: restored
        step: >-
          {{ exchange_roll_return_step | combine({'step': 'start_services'})
             if exchange_roll_returns_from_update
             else omit }}
      register: exchange_roll_agents
      ignore_errors: true # An agent may need Exchange's services, so `always` tries again.

    - name: Return the server to service
      when: exchange_roll_way.stays | length == 0 # It has no reason to stay in maintenance mode.
      block:
        - name: Run any custom tasks that replace the step end_maintenance
          ansible.builtin.include_tasks: run/way_back_step.yml
          vars:
            exchange_roll_steps:
              - "{{ exchange_roll_return_step | combine({'step': 'end_maintenance'}) }}"
          when: exchange_roll_return.custom_steps and not exchange_roll_tools_only

        # On a computer with only the management tools, this starts the services that the installer has left stopped.
        - name: Take the server out of maintenance mode
          mailops.exchange.server_maintenance:
            state: left
            wait: "{{ exchange_roll_way.waits }}" # Whether to wait until the server is healthy
            databases: "{{ exchange_roll_way.fails_back }}" # Whether databases fail back now (playbook maintenance)
            retry: "{{ exchange_roll_way.retries }}" # Whether to retry services and databases that failed earlier
            tell_only: "{{ exchange_roll_return.tell_only }}"
            step: >-
              {{ exchange_roll_return_step | combine({'step': 'end_maintenance'})
                 if exchange_roll_returns_from_update and not exchange_roll_tools_only
                 else omit }}

        - name: Put the server back into its load balancer's pool, if clients can reach it
          ansible.builtin.include_tasks: run/way_back_pool.yml
          when: exchange_roll_return.joins_pool

  always:
    - name: Start the agents that need Exchange's services
      mailops.exchange.interfering_services: *start_agents
      when: exchange_roll_agents is failed

- name: Fail if the installer of an interrupted reinstall has failed
  ansible.builtin.fail:
    msg: "{{ exchange_roll_way.failure }}"
  when: exchange_roll_way.failure | length > 0
