# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Rescues the failed virtual servers of an Exchange 2000 or 2003 cluster after its failback has stopped.
# failback_steps.yml includes this file.
# Parameters: exchange_roll_subject (the server that fails back).

- name: Bring the virtual servers back online
  mailops.exchange.virtual_server:
    state: serving
    group: "{{ item }}"
    update: >-
      {{ exchange_roll_current.entries
         | selectattr('product', 'in', [exchange_roll_forecast.product, 'windows'])
         | map(attribute='id')
         | last }}
    timeout: "{{ exchange_roll_group_timeout }}"
    step:
      step: bring_online
      object: "{{ item }}"
      host: "{{ exchange_roll_subject }}"
      cluster: "{{ exchange_roll_cluster }}"
      phase: put_back
      reason: The failback has stopped.
      forecast: "{{ exchange_roll_forecast }}"
      only_if_failed: true
  vars:
    exchange_roll_forecast: "{{ exchange_roll_current.finish[exchange_roll_cluster].forecast }}"
  loop: "{{ exchange_roll_forecast.virtual_servers | list }}"
  register: exchange_roll_ignored
  ignore_errors: true # The run has failed already, and its last lines name what stays failed.
