# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Compares the canary, the first updated server of its kind, with the plan. A difference stops the run.
# after_server.yml imports this file, and so does the role exchange_recovery for an earlier run's canary.

- name: Check the canary
  when:
    - "'canary' in exchange_roll_checks.due" # This server is a canary whose check is still due.
    - not exchange_roll_check_mode
  block:
    - name: Check that the first server of its kind is as planned
      mailops.exchange.exchange_info:
        updates: "{{ exchange_roll_updates }}"
        expect: "{{ exchange_roll_checks.step.after }}" # The state that the plan predicts after the update
        services: "{{ exchange_roll_facts.exchange.services }}"

  rescue:
    - name: Report how to override this check
      ansible.builtin.debug:
        msg: "The other servers wait for the canary. {{ inventory_hostname | mailops.exchange.way_past_checks }}"
      vars:
        follow_up_task: true

    - name: Stop with the failure of the check
      ansible.builtin.fail:
        msg: "{{ exchange_roll_failure }}"
