# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Returns a server with Exchange 2013 or later to service outside of its plan: makes a pending restart, starts the
# agents, ends maintenance mode, and joins the pool. The server stays out if an installer runs or has broken off.
# The role exchange_mailbox_server includes this file after a failure, run/interrupted_server.yml after an interruption,
# and the role exchange_maintenance for the playbook maintenance.
# Parameters: exchange_roll_return, with these keys:
#   occasion      failure or interruption; in the playbook maintenance: left, restarted or maintenance_failed
#   tell_only     the problems that cause only a warning: databases, copies
#   joins_pool    whether the server goes back into its load balancer's pool; pool_role and pool_tasks may say how
#   custom_steps  whether the custom tasks that replace steps run (mailops_exchange_step_tasks)

- name: Check whether an installer is still running, has broken off, or has asked for a restart
  mailops.exchange.exchange_info:
    updates: "{{ exchange_roll_updates if exchange_roll_returns_from_update else omit }}"
    unfinished_work: report
  register: exchange_roll_unfinished
  ignore_errors: true # A server that does not respond is returned to service, too.
  ignore_unreachable: true

# WayBack in plugin_utils/run/way_back.py describes the keys of the result.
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

# Without it the server would run on files that are only partly replaced. That is still better than no mail.
- name: Make the restart that Windows or an installer has asked for
  when: exchange_roll_way.restarts
  block:
    - name: Restart the server (host_restart)
      ansible.builtin.include_role:
        name: mailops.exchange.exchange_roll
        tasks_from: "{{ 'custom_step' if 'restart_host' in exchange_roll_return_custom else 'steps/restart_host' }}"
        rolespec_validate: false
      vars:
        # No plan has these steps, so each is built here, for its task file and for the change record.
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
        replaces_failure: true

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
      ignore_errors: true # They may need Exchange's services. The last task tries it again.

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
            wait: "{{ exchange_roll_way.waits }}"
            databases: "{{ exchange_roll_way.fails_back }}"
            retry: "{{ exchange_roll_way.retries }}"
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
