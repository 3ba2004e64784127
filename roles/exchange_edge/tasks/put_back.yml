# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# After a failed update: takes the Edge Transport server out of maintenance mode, like a Mailbox server.

- name: Return the server to service
  ansible.builtin.import_role:
    name: mailops.exchange.exchange_mailbox_server
    tasks_from: put_back
    rolespec_validate: false
