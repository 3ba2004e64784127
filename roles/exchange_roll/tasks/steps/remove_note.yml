# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Ends the update of a cluster (up to Exchange 2003): removes the state file with the saved group owners from each node.
# The role exchange2003_cluster includes this file after the failback, on one node for all.
# Parameters: exchange_roll_steps (from the plan).

# A remaining state file would make the next run repeat the failover test.
- name: Remove the state files of the nodes
  mailops.exchange.cluster_state_file:
    state: absent
    step: "{{ item }}"
  delegate_to: "{{ item.host if item.host != inventory_hostname else omit }}"
  loop: "{{ exchange_roll_steps }}"
  loop_control:
    label: "{{ item.object }}"
  register: exchange_roll_removal
  ignore_unreachable: true # Otherwise an unreachable node would remove this healthy node from the run.

- name: Check that every node was reached
  ansible.builtin.assert:
    that: exchange_roll_unreachable | length == 0
    quiet: true
    fail_msg: >-
      {{ exchange_roll_unreachable | map(attribute='item.host') | join(', ') }} is unreachable,
      so its state file with the saved group owners was not removed. The next run removes it.
      {{ exchange_roll_unreachable | map(attribute='msg') | join(' ') }}
  vars:
    exchange_roll_unreachable: >-
      {{ exchange_roll_removal.results | selectattr('unreachable', 'defined') | selectattr('unreachable') | list }}
