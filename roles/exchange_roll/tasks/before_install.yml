# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Runs right before one update is installed: stops if another server has failed meanwhile, runs your hook
# before_installation, and pages the operator for a manual Setup. install.yml includes this.
# Parameters: exchange_roll_this_update, which has this server's steps for that update. A key is there only if it
# applies: without `install_update` only a restart is left, and `first` marks the server's first update.

# host_after adds an event to this server's state. exchange_roll_installed is the result of the previous Setup.
- name: Remember that a restart is due, if the previous update's restart is put off until after this update
  ansible.builtin.set_fact:
    exchange_roll_state: "{{ exchange_roll_state | mailops.exchange.host_after('restart_due') }}"
  when:
    - exchange_roll_this_update.shares_restart is defined
    - exchange_roll_installed.restart_required | default(false, true)

# Another server of this wave may have failed since this server's update began.
- name: Stop if another server has failed
  ansible.builtin.fail:
    msg: >-
      {{ inventory_hostname }} is not updated in this run, because of
      {{ exchange_roll_progress.failed_or_dropped_out | join(', ') }}.
  when:
    - exchange_roll_this_update.first is defined
    - exchange_roll_turn.install # The plan installs something on this server.
    - not exchange_roll_under_way # An update that an earlier run has begun is finished in any case.
    - exchange_roll_current.waves[exchange_roll_turn.wave] | length > 1 # The wave has other servers.
    - exchange_roll_progress.failed_or_dropped_out | length > 0

- name: Before a hotfix, wait for the proof that Setup of the service pack has succeeded
  ansible.builtin.include_tasks: confirm_setup.yml
  vars:
    exchange_roll_hotfix_follows: true
  when: exchange_roll_this_update.confirms_service_pack is defined and not exchange_roll_check_mode

- name: Stop the Cluster service, if the previous restart has started it
  ansible.builtin.include_tasks: "{{ exchange_roll_step_file }}" # steps/stop_cluster_service.yml, or your tasks
  vars:
    exchange_roll_steps: ["{{ exchange_roll_this_update.stop_cluster_service }}"]
  when: exchange_roll_this_update.stop_cluster_service is defined

- name: Stop if the previous update has failed on another member of the pool
  ansible.builtin.fail:
    msg: >-
      {{ exchange_roll_this_update.install_update.object }} was not started on {{ inventory_hostname }}, because of
      {{ exchange_roll_progress.failed_in_pool | join(', ') }}.
  when:
    - exchange_roll_this_update.install_update is defined
    - exchange_roll_other_pool_members_update_now
    - not exchange_roll_under_way
    - exchange_roll_progress.failed_in_pool | length > 0

- name: Save the pending after_installation hook, in case of an interruption
  mailops.exchange.hook_state:
    pending: ["after_installation {{ exchange_roll_this_update.install_update.object }}"]
  when:
    - exchange_roll_this_update.install_update is defined
    - "'after_installation' in exchange_roll_hooks"
    - not exchange_roll_check_mode

- name: Run the custom tasks before the installation
  ansible.builtin.include_tasks: hook.yml
  vars:
    exchange_roll_hook: before_installation
    exchange_roll_steps: ["{{ exchange_roll_this_update.install_update }}"]
  when: exchange_roll_this_update.install_update is defined and 'before_installation' in exchange_roll_hooks

# steps/install_update.yml uses this result, because work on another node could interfere with Setup.
# `beside` lists those nodes. It is empty except with Exchange 5.5.
- name: Read what the other nodes of an Exchange 5.5 cluster are doing
  mailops.exchange.update_install:
    update: "{{ exchange_roll_this_update.install_update.object }}"
    state: observed
  loop: >-
    {{ exchange_roll_turn.beside
       if exchange_roll_this_update.install_update is defined and not exchange_roll_check_mode
       else [] }}
  register: exchange_roll_peer_states
  delegate_to: "{{ item }}"
  ignore_errors: true # If one of them does not respond, update_install refuses to start.
  ignore_unreachable: true

- name: Page the operator, if Setup is run by hand
  ansible.builtin.include_tasks: notify_operator.yml
  vars:
    exchange_roll_steps: ["{{ exchange_roll_this_update.install_update }}"]
  when:
    - exchange_roll_this_update.install_update is defined
    - exchange_roll_pages # You have a hook that pages the operator.
    - "'install_update' not in exchange_roll_step_tasks" # No custom tasks replace Setup.
