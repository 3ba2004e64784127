# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# For your own playbook, on a node of an Exchange 2000 or 2003 cluster: runs only the planned steps that update the
# node, after free.yml has emptied it.

- name: Install the updates, and start the Cluster service
  ansible.builtin.include_role:
    name: mailops.exchange.exchange_roll
    tasks_from: update
    rolespec_validate: false
  vars:
    exchange_roll_stage: update
