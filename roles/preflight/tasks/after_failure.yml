# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Returns the servers to service that an earlier run has left out. judge.yml includes this after a failed check.

# Mailbox users must not be left without service until somebody has fixed the failed check.
- name: Restore mail service after an interrupted run, although a preflight check has failed
  ansible.builtin.include_role:
    name: mailops.exchange.exchange_roll
    tasks_from: run/interrupted_server
    rolespec_validate: false
  when: inventory_hostname in exchange_roll_to_return # An earlier run has left this server out of service.

- name: Repeat the preflight checks, if a DAG member's maintenance mode may have made them fail
  ansible.builtin.include_tasks: after_return.yml
  vars:
    preflight_returns: "{{ ansible_play_hosts_all | mailops.exchange.of_hosts(hostvars, 'exchange_roll_way', {}) }}"
  when:
    # No server has failed during its return to service.
    - ansible_play_hosts | length == ansible_play_hosts_all | length
    # A DAG member is back in service, and its maintenance mode can explain every failed check (`gates` are the checks).
    - preflight_judged.gates | mailops.exchange.repeats_checks(preflight_returns, exchange_roll_estate.hosts)
