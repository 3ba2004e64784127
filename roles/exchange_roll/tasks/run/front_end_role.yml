# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Front-ends of Exchange 2000 and 2003 are updated in parallel. Their role drains the pool, and includes update.yml itself.
# update_server.yml includes this file.

- name: Run the role of the front-ends
  ansible.builtin.include_role:
    name: "mailops.exchange.{{ exchange_roll_turn.role }}"
    rolespec_validate: false
  vars:
    exchange_roll_todo: {} # If this were undefined, the role would assume that your own play has called it.
