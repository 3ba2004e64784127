# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Retries the antivirus and backup agents that could not start without the Information Store, on each node where their
# first start has failed. The cluster roles include this after a failed update, when the virtual servers are online
# again.

- name: Start the agents that need the store
  mailops.exchange.interfering_services:
    state: restored
    # How the change record lists this task
    step: "{{ exchange_roll_put_back | combine({'step': 'start_services', 'host': item, 'object': item}) }}"
  delegate_to: "{{ item }}"
  loop: "{{ [inventory_hostname] + exchange_roll_cluster_peers }}"
  # The first start has failed: on this node (registered by put_back.yml), or on another node (by start_agents.yml).
  when: >-
    (item == inventory_hostname and exchange_roll_agents.failed | default(false))
    or (item != inventory_hostname and hostvars[item].exchange_roll_failed_start | default({}) | length > 0)
