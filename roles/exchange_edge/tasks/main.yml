# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# An Edge Transport server has the procedure of a Mailbox server. Its maintenance mode differs: server_maintenance pauses
# the transport and waits for its queues, because no other server can take the messages.

- name: Enter maintenance mode, install, restart and leave maintenance mode
  ansible.builtin.import_role:
    name: mailops.exchange.exchange_mailbox_server
    rolespec_validate: false
