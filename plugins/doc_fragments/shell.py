# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The options of the modules that run cmdlets of Exchange 2013 and later."""

from __future__ import annotations


class ModuleDocFragment:
    """The connection to Exchange's cmdlets."""

    DOCUMENTATION = r"""
options:
  cmdlets:
    description:
      - Where Exchange's cmdlets run. V(remote) is remote PowerShell, the endpoint in the IIS of O(servers).
      - V(local) is the Exchange Management Shell of the task's host. A scheduled task starts it as O(user), and
        O(servers) has no effect.
      - By default C(mailops_exchange_cmdlets).
    type: str
    choices:
      - remote
      - local
  servers:
    description:
      - Full names of Exchange servers with the Mailbox role. The first one that responds is used for the whole
        organisation. The others are used while that one is being updated.
    type: list
    elements: str
    required: true
  user:
    description:
      - Account that runs the cmdlets, C(name@REALM) for Kerberos, with the realm in capitals. To read, the role group
        View-Only Organization Management is enough. Modules that change a server need Organization Management or Server
        Management.
      - By default the account of the connection to the task's host, whose password may be typed (C(-k)). A task on the
        control node has none. There, and without a password, the ticket of C(kinit) is used.
    type: str
  password:
    description:
      - Password of O(user).
    type: str
  transport:
    description:
      - How to log on. Exchange only accepts Kerberos, unless an administrator has enabled another logon for the virtual
        directory C(PowerShell).
      - V(basic) is sent over TLS only.
    type: str
    choices:
      - kerberos
      - negotiate
      - basic
    default: kerberos
  scheme:
    description:
      - By default V(http), on which the logon's keys encrypt every message, and V(https) for O(transport=basic).
    type: str
    choices:
      - http
      - https
  port:
    description:
      - By default 80, or 443 for V(https).
    type: int
  ca_file:
    description:
      - Certificates to trust instead of those of the control node.
    type: path
  validate_certs:
    description:
      - Whether the certificate of the server is checked.
    type: bool
    default: true
  timeout:
    description:
      - Seconds for each cmdlet.
    type: int
    default: 600
notes:
  - Use C(group/mailops.exchange.shell) in C(module_defaults) to give the options of the shell to all modules that take
    them.
"""

    OPTION = r"""
options:
  cmdlets:
    description:
      - Where Exchange's cmdlets run. V(remote) is remote PowerShell, the endpoint in the IIS of O(shell.servers).
      - V(local) is the Exchange Management Shell of the task's host. A scheduled task starts it as O(shell.user), and
        O(shell.servers) has no effect.
      - By default C(mailops_exchange_cmdlets).
    type: str
    choices:
      - remote
      - local
  shell:
    description:
      - The remote shell of Exchange 2013 and later, with the options as in M(mailops.exchange.organization_info).
        Without it, data that only cmdlets provide is unknown, such as whether a server is in service and its databases
        are mounted, or where a message is.
    type: dict
    suboptions:
      servers:
        description: Exchange servers that may be asked, by their full names.
        type: list
        elements: str
        required: true
      user:
        description: Account that runs the cmdlets; by default the account of the connection.
        type: str
      password:
        description: Password of O(shell.user).
        type: str
      transport:
        description: How to log on.
        type: str
        choices:
          - kerberos
          - negotiate
          - basic
        default: kerberos
      scheme:
        description: By default V(http), and V(https) for V(basic).
        type: str
        choices:
          - http
          - https
      port:
        description: By default 80, or 443 for V(https).
        type: int
      ca_file:
        description: Certificates to trust instead of those of the control node.
        type: path
      validate_certs:
        description: Whether the certificate of the server is checked.
        type: bool
        default: true
      timeout:
        description: Seconds for each cmdlet.
        type: int
        default: 600
"""
