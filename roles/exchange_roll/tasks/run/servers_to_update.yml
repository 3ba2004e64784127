# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Fills the group exchange_servers_to_update, on which a user's own play runs. The playbook start_run ends with this
# file. If the start or the preparations have failed, the group stays empty, so that no task of the user's play runs.

- name: Add the servers to the group, in the order of the plan
  ansible.builtin.add_host:
    name: "{{ item }}"
    groups: exchange_servers_to_update
  vars:
    # The plan has no entry in `turns` for a server that was interrupted earlier and is already back in service.
    exchange_roll_servers_without_steps: "{{ ansible_play_hosts_all | reject('in', exchange_roll_current.turns) | list }}"
    exchange_roll_servers_in_plan_order: "{{ exchange_roll_current.waves | flatten }}"
  loop: "{{ exchange_roll_servers_without_steps + exchange_roll_servers_in_plan_order }}"
  changed_when: false
  when: exchange_roll_progress.failed_earlier | length == 0 # No server has failed so far.

- name: Record the batch sizes for the play's serial keyword, which keep each pool of front-ends together
  ansible.builtin.set_fact:
    exchange_roll_batches: "{{ exchange_roll_current | mailops.exchange.smallest_batches(ansible_play_hosts_all) }}"
  delegate_to: localhost
  delegate_facts: true
  run_once: true
