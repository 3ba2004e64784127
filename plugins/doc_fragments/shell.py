# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The options of the modules that run cmdlets of Exchange 2013 and later."""


class ModuleDocFragment:
    """The connection to Exchange's cmdlets."""

    DOCUMENTATION = r"""
options:
  cmdlets:
    description:
      - Where the Exchange cmdlets run. V(remote) uses remote PowerShell, through the IIS endpoint on O(servers).
      - V(local) uses the Exchange Management Shell on the task's host. A scheduled task starts it as O(user), and
        O(servers) has no effect.
      - By default C(mailops_exchange_cmdlets).
    type: str
    choices:
      - remote
      - local
  servers:
    description:
      - FQDNs of Mailbox servers. The first one that responds is used for the whole organization. The others are used
        while it is being updated. A server that this run has put into maintenance mode is tried last.
      - A task may omit them if C(mailops_exchange_shell) has C(servers).
    type: list
    elements: str
    required: true
  user:
    description:
      - Account that runs the cmdlets. For Kerberos, use C(name@REALM) with the realm in uppercase. The View-Only
        Organization Management role group is enough for reading. Modules that change a server need Organization
        Management or Server Management.
      - Defaults to the connection account of the task's host, whose password can be entered at the prompt (C(-k)). A
        task that runs on the control node has no such account. In that case, or without a password, the C(kinit) ticket
        is used.
    type: str
  password:
    description:
      - Password of O(user).
    type: str
  transport:
    description:
      - Authentication method. Exchange accepts only Kerberos, unless an administrator has enabled another method on the
        C(PowerShell) virtual directory.
      - V(basic) is sent over TLS only.
    type: str
    choices:
      - kerberos
      - negotiate
      - basic
    default: kerberos
  scheme:
    description:
      - URL scheme. Defaults to V(http), where the authentication protocol encrypts every message, or to V(https) with
        O(transport=basic).
    type: str
    choices:
      - http
      - https
  port:
    description:
      - TCP port. Defaults to 80, or to 443 with V(https).
    type: int
  ca_file:
    description:
      - CA certificates to trust instead of the control node's.
    type: path
  validate_certs:
    description:
      - Whether to validate the certificate of the server.
    type: bool
    default: true
  timeout:
    description:
      - Timeout for each cmdlet, in seconds.
    type: int
    default: 600
notes:
  - The keys of C(mailops_exchange_shell) are the defaults of the options of the same names. For a task with O(servers)
    they count only if it has none of the other keys, and if that setting or the inventory has each of its servers.
  - Use C(group/mailops.exchange.shell) in C(module_defaults) to set the remote PowerShell options for all modules that
    accept them.
"""

    OPTION = r"""
options:
  cmdlets:
    description:
      - Where the Exchange cmdlets run. V(remote) uses remote PowerShell, through the IIS endpoint on O(shell.servers).
      - V(local) uses the Exchange Management Shell on the task's host. A scheduled task starts it as O(shell.user), and
        O(shell.servers) has no effect.
      - By default C(mailops_exchange_cmdlets).
    type: str
    choices:
      - remote
      - local
  shell:
    description:
      - Remote PowerShell options for Exchange 2013 and later, as in M(mailops.exchange.organization_info). Without
        them, anything that only cmdlets report is unknown, such as whether a server is in service, whether its
        databases are mounted, or where a message is.
      - By default C(mailops_exchange_shell), if that is set and has C(servers).
    type: dict
    suboptions:
      servers:
        description: FQDNs of the Exchange servers that may be queried.
        type: list
        elements: str
        required: true
      user:
        description: Account that runs the cmdlets. Defaults to the connection account.
        type: str
      password:
        description: Password of O(shell.user).
        type: str
      transport:
        description: Authentication method.
        type: str
        choices:
          - kerberos
          - negotiate
          - basic
        default: kerberos
      scheme:
        description: URL scheme. Defaults to V(http), or to V(https) with V(basic).
        type: str
        choices:
          - http
          - https
      port:
        description: TCP port. Defaults to 80, or to 443 with V(https).
        type: int
      ca_file:
        description: CA certificates to trust instead of the control node's.
        type: path
      validate_certs:
        description: Whether to validate the certificate of the server.
        type: bool
        default: true
      timeout:
        description: Timeout for each cmdlet, in seconds.
        type: int
        default: 600
"""
