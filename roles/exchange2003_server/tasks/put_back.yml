# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# After a failed update: starts the services that were stopped for it, unless an installer is still running.

- name: Restore what was stopped for this server's update
  ansible.builtin.import_role:
    name: mailops.exchange.exchange_roll
    tasks_from: put_back
    rolespec_validate: false
