---
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: remote_shell
  short_description: "Internal: Options for the cmdlets of Exchange 2013 and later"
  version_added: 1.0.0
  author:
    - the mailops.exchange contributors
  description:
    - Returns the options of modules that use the cmdlets, such as M(mailops.exchange.server_maintenance), for
      C(module_defaults).
    - It connects to the servers themselves, as the connection user. The setting C(mailops_exchange_shell) takes
      precedence.
    - The name that a server gives itself is used only if the inventory or the directory confirms it. Otherwise its
      address in the inventory is used.
    - The newest server comes first, because older ones do not support all parameters.
  positional: _input, said, user, password, away
  options:
    _input:
      description: C(exchange) of each server from M(mailops.exchange.exchange_info). Servers with an older Exchange,
        Edge Transport servers and computers with only the management tools have no remote shell and are left out. The
        C(servers) from an earlier result of this filter are also accepted.
      type: list
      elements: raw
      required: true
    said:
      description: The value of C(mailops_exchange_shell), or none.
      type: raw
    user:
      description: The user of the connection. If it is none, the module uses that user itself.
      type: str
    password:
      description: Password of the account.
      type: str
    away:
      description: FQDNs of servers that are being updated, and are therefore tried last.
      type: list
      elements: str
      default: []
    host:
      description: The C(hostvars) of the server whose account it is. Variables of its connection, such as
        C(ansible_psrp_user), take precedence over O(user) and O(password).
      type: dict
      version_added: 1.1.0
    listed:
      description: C(directory.servers) from M(mailops.exchange.directory_info), which confirms the names of servers.
      type: dict
      version_added: 1.1.0

EXAMPLES: |
  - name: Put the server into maintenance mode
    mailops.exchange.server_maintenance:
      state: entered
    module_defaults:
      mailops.exchange.server_maintenance: "{{ [found.exchange] | mailops.exchange.remote_shell(none, ansible_user, ansible_password) }}"

RETURN:
  _value:
    description: C(servers), C(user), C(password), and the other options of the setting.
    type: dict
