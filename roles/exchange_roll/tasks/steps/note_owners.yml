# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Saves on a cluster node which node owns each group, for the failback at the end (up to Exchange 2003). prepare.yml
# includes this file before any group is moved.
# Parameters: exchange_roll_steps (from the plan).

- name: Save the owners of the groups, and their possible owners
  mailops.exchange.cluster_state_file:
    owners: "{{ item.after.owners }}"
    possible_owners: "{{ item.after.possible_owners }}"
    offline: "{{ item.after.offline | default({}) }}" # Resources that are offline now, and are to stay offline
    step: "{{ item }}"
  loop: "{{ exchange_roll_steps }}"
  loop_control:
    label: "{{ item.object }}"
    break_when: exchange_roll_result is failed
  register: exchange_roll_result
