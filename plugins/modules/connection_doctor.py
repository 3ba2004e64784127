#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action connection_doctor, which runs on the control node."""

DOCUMENTATION = r"""
---
module: connection_doctor
short_description: Diagnose whether the collection can manage a host
version_added: 1.0.0
description:
  - Checks everything that the collection needs on the control node, in the connection and on the host, and reports a
    result and remedy for each check.
  - The task fails if any check fails. The module repairs nothing, and leaves nothing on the host.
options:
  updates:
    description:
      - Keys of the updates to install. The paths of their packages are taken from the catalogue.
    type: list
    elements: str
    default: []
  setup_account:
    description:
      - Account that runs Setup. By default C(mailops_exchange_setup_user), or else the connection account.
    type: str
  setup_password:
    description:
      - Password of O(setup_account). If it is set, the logon is tested against the domain controller in O(directory)
        and with a job on the host. Otherwise the logon is not tested.
      - By default C(mailops_exchange_setup_password).
    type: str
  share:
    description:
      - Path of a package or package folder on the share. By default C(mailops_exchange_share), or else the first
        package in O(updates) that is on a share.
    type: str
  share_user:
    description:
      - Account that can read the share. By default C(mailops_exchange_share_user), or else the accounts that
        M(mailops.exchange.update_package) tries.
    type: str
  share_password:
    description:
      - Password of O(share_user).
      - By default C(mailops_exchange_share_password).
    type: str
  cmdlets:
    description:
      - Where the Exchange cmdlets run, as in M(mailops.exchange.organization_info). V(remote) is always tested.
        V(local) starts PowerShell on the host, and is tested only if you select it.
      - By default C(mailops_exchange_cmdlets).
    type: str
    choices:
      - remote
      - local
  shell:
    description:
      - Remote PowerShell options, as in M(mailops.exchange.organization_info). Without them, the module connects to
        the host itself as the connection user.
      - By default C(mailops_exchange_shell), if that is set.
    type: dict
    suboptions:
      servers:
        description:
          - Exchange servers to connect to.
        type: list
        elements: str
      user:
        description:
          - Account that runs the cmdlets.
        type: str
      password:
        description:
          - Password of the account that runs the cmdlets.
        type: str
      transport:
        description:
          - Authentication method.
        type: str
        choices:
          - kerberos
          - negotiate
          - basic
        default: kerberos
      scheme:
        description:
          - URL scheme. Defaults to V(http), or to V(https) with V(basic) authentication.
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
  copy_medium:
    description:
      - Whether the installation media of a cumulative update is copied to the host. Otherwise the Setup account must be
        able to read it on the share.
      - By default C(mailops_exchange_copy_medium).
    type: bool
    default: false
  setup_trial:
    description:
      - Whether to test the logon of the Setup account with a job on the host. The job is removed afterward.
      - By default C(mailops_exchange_setup_trial).
    type: bool
    default: true
  disk_space:
    description:
      - Free space in megabytes that is required on the drives that an update writes to.
      - By default C(mailops_exchange_disk_space).
    type: int
    default: 500
  web_port:
    description:
      - Port on which the web pages of the health check are requested. With V(0), they are not requested.
      - By default C(mailops_exchange_web_port), if that is set.
    type: int
    default: 0
    version_added: 1.5.0
  mail_test:
    description:
      - Recipient of test messages by SMTP, in place of a system mailbox, or V(none). The module warns if the server
        would not get its test messages, and sends none.
      - By default C(mailops_exchange_mail_test), if that is set.
    type: str
    version_added: 1.14.0
  mail_port:
    description:
      - SMTP port for test messages. With V(0), it is not dialled.
      - By default C(mailops_exchange_mail_port).
    type: int
    default: 25
    version_added: 1.14.0
  judged:
    description:
      - Only the collection's roles need this option.
      - Result of an earlier task whose failure was ignored. With this option, no checks run. The task fails if that
        result has a failed check, and shows the first remedy instead of the full list.
    type: dict
    aliases: [earlier_result]
  report:
    description:
      - Only the collection's roles need this option.
      - Results of an earlier task, by host. With this option, no checks run. The task shows each warning and failure
        once for all hosts, and the number of hosts that are ready.
    type: dict
    version_added: 1.1.0
  show_problems:
    description:
      - Only the collection's roles need this option.
      - Whether this task shows warnings and failures. Turn it off if a task with O(report) shows them.
      - The terminal shows warnings and failures. With C(-v) or in AWX, it shows all checks.
    type: bool
    default: true
    version_added: 1.1.0
extends_documentation_fragment:
  - mailops.exchange.attributes
  - mailops.exchange.attributes.READS
  - mailops.exchange.update.CATALOGUE
  - mailops.exchange.directory
notes:
  - The module creates an empty scheduled task to test the logon of the Setup account, and connects to the share. It
    removes both afterward, and skips both in check mode.
  - A host that does not respond is reported as a failed check, not as unreachable. After a failed check, the remaining
    checks still run where possible.
  - The checks cover the host name and port, the service on that port, the logon, permissions, clock, code page,
    Windows, required programs, Exchange and remote PowerShell, disk space, the Setup account, the packages and their
    share, Active Directory, and the libraries on the control node.
  - The module also makes each kind of reading that an update relies on, including the objects of the server's DAG. An
    answer that cannot be read fails the check if an update needs it, and is a warning otherwise.
  - If the host has Ansible's connection C(psrp) or C(winrm), and that would use a proxy from the control node's
    environment, the module sends a request without an account through the proxy, to see whether it reaches the host.
seealso:
  - module: mailops.exchange.directory_info
  - plugin: mailops.exchange.winrm
    plugin_type: connection
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
- name: Diagnose a host
  mailops.exchange.connection_doctor:

- name: Also check the package of an update, and the account for its Setup
  mailops.exchange.connection_doctor:
    updates:
      - exchange2003-sp2
    setup_account: CONTOSO\exsetup
"""

RETURN = r"""
---
msg:
  description: A one-sentence summary of the result.
  returned: always
  type: str
  sample: The host is ready.
reported:
  description: Whether a task with O(report) shows the failure, so that the collection's callbacks do not repeat it.
  returned: with O(judged)
  type: bool
  sample: false
  version_added: 1.1.0
checks:
  description: All checks, in order.
  returned: always
  type: list
  elements: dict
  contains:
    id:
      description: Machine-readable ID of the check.
      type: str
      returned: always
    title:
      description: What was checked.
      type: str
      returned: always
    result:
      description: Result of the check, which is V(ok), V(warning), V(failed) or V(skipped).
      type: str
      returned: always
    seen:
      description: Observation.
      type: str
      returned: always
    cause:
      description: If WinRM has refused a request, the observation without the server's name. Otherwise empty.
      type: str
      returned: always
    remedy:
      description: How to fix the problem. Empty if there is no remedy.
      type: str
      returned: always
  sample:
    - id: port
      title: Port
      result: ok
      seen: TCP port 5985 responds
      remedy: ""
table:
  description: The checks as lines of text.
  returned: always
  type: list
  elements: str
  sample:
    - "mbx1:"
    - "  ok       Port                   TCP port 5985 responds"
"""
