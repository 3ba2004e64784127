# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Parameters: exchange_roll_steps.

- name: Take the server out of its load balancer's pool
  ansible.builtin.import_role:
    name: mailops.exchange.load_balancing
    tasks_from: leave
    rolespec_validate: false
  vars:
    load_balancing_found: "{{ exchange_roll_rotation }}"
    load_balancing_steps: "{{ exchange_roll_steps }}"
    load_balancing_together: "{{ exchange_roll_turn.role == 'exchange2003_frontend' }}"
    load_balancing_restarts: "{{ exchange_roll_turn.install }}"
    load_balancing_check_mode: "{{ exchange_roll_check_mode }}"
