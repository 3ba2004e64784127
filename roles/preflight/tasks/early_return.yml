# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Returns the servers with Exchange 2013 or later to service that an interrupted run has left out, before there is a
# plan. main.yml includes this file before a question at the terminal, and before_own_tasks.yml before a user's play.

- name: Return the server to service
  block:
    - name: Restore mail service after an interrupted run
      ansible.builtin.include_role:
        name: mailops.exchange.exchange_roll
        tasks_from: run/interrupted_server
        rolespec_validate: false
      # If the inventory has two names for a server, both have `must_return`, but only one is in `to_return`.
      when: exchange_roll_server.must_return and inventory_hostname in exchange_roll_survey.to_return

  rescue:
    - name: Report the error, and let the preflight checks decide whether the run continues
      ansible.builtin.debug:
        msg: >-
          {{ inventory_hostname }}: {{ exchange_roll_failure }} The preflight checks decide whether the run continues.
      when: not exchange_roll_way.failure | default('') # The next task reports a failed reinstall.

# run/interrupted_server sets exchange_roll_way.failure if an update was being installed again, and its installer has
# failed. The plan would not notice that, because the server is back in service.
- name: Stop if the installer of an interrupted reinstall has failed
  ansible.builtin.fail:
    msg: "{{ preflight_failures | join(' ') }}"
  vars:
    preflight_ways_back: "{{ ansible_play_hosts_all | mailops.exchange.of_hosts(hostvars, 'exchange_roll_way', {}) }}"
    preflight_failures: "{{ preflight_ways_back.values() | map(attribute='failure', default='') | select | list }}"
  when: preflight_failures | length > 0
  run_once: true
