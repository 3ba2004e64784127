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
  # Interrupted servers that are back in service, and need nothing more, come first.
  loop: >-
    {{ ansible_play_hosts_all | reject('in', exchange_roll_current.turns) | list
       + exchange_roll_current.waves | flatten }}
  changed_when: false
  when: exchange_roll_progress.failed_earlier | length == 0

- name: Record the batch sizes that keep each pool of front-ends together
  ansible.builtin.set_fact:
    exchange_roll_batches: "{{ exchange_roll_current | mailops.exchange.smallest_batches(ansible_play_hosts_all) }}"
  delegate_to: localhost
  delegate_facts: true
  run_once: true
