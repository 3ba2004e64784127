# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Tells whether an update could start now, without changing anything. The playbook `ready` runs this after the preflight
# checks, whose results are in preflight_judged. The answer comes also if the plan is refused.

- name: Make the plan, and look for updates that it lacks
  block:
    - name: Make the plan
      ansible.builtin.include_tasks: plan.yml
      vars:
        exchange_roll_asks_if_ready: true
        exchange_roll_plan_known: true # Show the plan only in short.
        # The planner would refuse a broken rule with the same reason that the preflight checks have given.
        exchange_roll_no_planning_rule_is_broken: >-
          {{ preflight_judged.problems | selectattr('rule', 'defined') | list | length == 0 }}
      when:
        - not preflight_judged.no_plan # A faulty catalogue or an unread server makes planning impossible.
        - exchange_roll_no_planning_rule_is_broken

    - name: Read the excluded servers that apply would lock
      mailops.exchange.run_lock:
        only_read: true
        reach_timeout: "{{ exchange_roll_elsewhere_timeout }}"
      loop: "{{ exchange_roll_run.to_lock | reject('in', ansible_play_hosts_all) | list }}"
      delegate_to: "{{ item }}"
      register: exchange_roll_lock
      run_once: true

    - name: Ask Windows Update whether the newest update of Exchange is missing
      ansible.builtin.include_role:
        name: mailops.exchange.update_tasks
        tasks_from: exchange_search
        rolespec_validate: false
      when: exchange_roll_asks_windows_update

  always:
    - name: Tell whether everything is ready
      mailops.exchange.readiness:
        updates: "{{ exchange_roll_updates }}"
        hosts: "{{ ansible_play_hosts_all | mailops.exchange.observed(hostvars) }}"
        judged: "{{ preflight_judged }}"
        planned: "{{ exchange_roll_planned }}"
        excluded: "{{ exchange_roll_lock.results | default([]) }}"
        statements: "{{ exchange_roll_statements }}" # What the operator has confirmed
        overrides: "{{ mailops_exchange_overrides | default(none) | mailops.exchange.setting('overrides') }}"
      vars:
        ends_playbook: true # For the callback: the run's summary follows a failure here, and explains it.
      run_once: true
