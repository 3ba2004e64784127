# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Takes a server out of its load balancer's pool, and waits until its connections have ended. The roles
# exchange_mailbox_server and exchange2003_frontend include this file before the update.
# Parameters: exchange_roll_steps (from the plan).

- name: Take the server out of its load balancer's pool
  ansible.builtin.import_role:
    name: mailops.exchange.load_balancing
    tasks_from: leave
    rolespec_validate: false
  vars:
    load_balancing_found: "{{ exchange_roll_rotation }}" # Its state in the pool when the run began
    load_balancing_steps: "{{ exchange_roll_steps }}"
    # The front-ends of Exchange 2003 all leave their pool at the same time.
    load_balancing_together: "{{ exchange_roll_turn.role | default('') == 'exchange2003_frontend' }}"
    load_balancing_restarts: "{{ exchange_roll_turn.install | default(false) }}" # An update will be installed
    load_balancing_check_mode: "{{ exchange_roll_check_mode }}"
