# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Each host releases its own lock, and the first one also those of servers that have dropped out or were never in the
# run. If a killed run leaves locks, the next run takes them over.

- name: Release the locks
  mailops.exchange.server_claim:
    state: released
  loop: >-
    {{ exchange_roll_locked | intersect([inventory_hostname] + (exchange_roll_locked | difference(ansible_play_hosts)
    if inventory_hostname == ansible_play_hosts | first | default('') else [])) }}
  delegate_to: "{{ item }}"
  register: exchange_roll_released
  ignore_errors: true # The lock expires after a while.
  ignore_unreachable: true
