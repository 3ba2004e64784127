# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# After a failure on a cluster node, when the virtual servers are online again: repeats the starts that have failed.

- name: Start the agents that need the store
  mailops.exchange.interfering_services:
    state: restored
    step: "{{ exchange_roll_put_back | combine({'step': 'start_services', 'host': item, 'object': item}) }}"
  delegate_to: "{{ item }}"
  loop: "{{ [inventory_hostname] + exchange_roll_cluster_peers }}"
  when: >-
    (item == inventory_hostname and exchange_roll_agents.failed | default(false))
    or (item != inventory_hostname and hostvars[item].exchange_roll_failed_start | default({}) | length > 0)
