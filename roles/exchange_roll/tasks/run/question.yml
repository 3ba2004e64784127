# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Asks at the terminal whether the update may start (mailops_exchange_ask).
# The playbook start_run imports this file before the wait for the maintenance window, and again after the plan.
# The module asks only once, and as early as it can, because the operator may leave during the wait.

- name: Ask before anything is changed
  mailops.exchange.start_question:
    hosts: "{{ exchange_roll_estate.hosts }}" # The facts of each server
    # True if this run has already returned any server to service, which sets that server's exchange_roll_way.
    returned: >-
      {{ (ansible_play_hosts_all | mailops.exchange.of_hosts(hostvars, 'exchange_roll_way', {})).values() is any }}
    planned: "{{ exchange_roll_planned or exchange_roll_provisional.provisional | default({}) }}"
    refusal: "{{ exchange_roll_provisional.msg | default('') }}"
    outlook: "{{ preflight_judged.outlook | default({}) }}" # The preflight checks before the wait
    approved_digest: "{{ exchange_roll_approved_plan }}"
    always: "{{ mailops_exchange_ask | default(none) | mailops.exchange.setting('ask') == 'always' }}"
    settled: "{{ exchange_roll_question.settled | default(false) }}" # An earlier import has dealt with the question.
  vars:
    ends_playbook: true # For the callback: the summary at the end of the run reports this failure.
    stop_cause: declined # The change record reports the answer "no" as a declined run.
  register: exchange_roll_question
  run_once: true
  when: exchange_roll_may_ask
