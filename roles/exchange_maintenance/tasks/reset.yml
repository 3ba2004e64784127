# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Clears this role's facts before each maintenance. They last as long as ansible-playbook runs, and a playbook may call
# the role twice: with maintenance=entered, and later with maintenance=left.

- name: Forget an earlier maintenance
  ansible.builtin.set_fact:
    exchange_maintenance_begun: false
    exchange_maintenance_done: false
    exchange_maintenance_failure: ""
    exchange_maintenance_entered: {}
    exchange_maintenance_pool_found: ""
