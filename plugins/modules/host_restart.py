#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action host_restart, which runs on the control node."""

DOCUMENTATION = r"""
---
module: host_restart
short_description: Restart a Windows host if necessary, and wait until it is back up
version_added: 1.0.0
description:
  - Restarts the host, and waits until Windows is up and no service is starting or stopping. Most tasks need only
    O(reason), and O(required) and O(boot_time) from the result of M(mailops.exchange.update_install).
  - The module neither drains the server nor moves its databases or cluster groups. Do that first, or its users lose
    their mail service during the restart.
options:
  reason:
    description:
      - Reason to record in the host's event log, up to 127 characters.
    type: str
    required: true
  required:
    description:
      - Whether a restart is needed. With V(false), the module does nothing. By default, the host is restarted.
      - Use O(required) to restart a server only if the installer or the update requires it.
    type: bool
  boot_time:
    description:
      - Boot time from M(mailops.exchange.exchange_info) or M(mailops.exchange.update_install). The host is restarted
        only if it has not restarted since. If it does not respond, the task waits, because it may be starting.
      - If the server's clock was corrected by more than 30 seconds since that time was read, this counts as a restart.
      - Specify O(boot_time) so that a rerun after a lost connection does not restart the host twice.
    type: str
  cluster_node:
    description:
      - Name of the host in its failover cluster. For a DAG member it defaults to the computer name. The restart is
        refused if the other nodes would lose quorum, or if the Cluster service is running, and neither it nor Exchange
        can be asked. The task waits five minutes for that to change.
      - A cluster before Windows Server 2012 cannot tell whether it would keep quorum. There the restart is refused if
        another member is down.
    type: str
    version_added: 1.2.0
  only_check:
    description:
      - Whether to make only the checks, and no restart. Use this before a task that restarts the host by other means.
    type: bool
    default: false
    version_added: 1.4.0
  settle:
    description:
      - Whether to wait until no service is starting or stopping. With V(false), the task ends as soon as Windows is up.
    type: bool
    default: true
    version_added: 1.2.0
  timeout:
    description:
      - Seconds to wait for the host to start and its services to settle. Windows may install its own updates during
        this time.
      - If a host does not shut down within 10 minutes, the task fails after 30 minutes, unless Windows is installing
        updates.
      - By default C(mailops_exchange_restart_timeout).
    type: int
    default: 7200
  web_port:
    description:
      - TLS port for client connections. If it responds while WinRM does not, the task reports that Windows is up. The
        port is not tested with V(0), or on Windows Server 2003 and earlier.
      - By default C(mailops_exchange_web_port).
    type: int
    default: 443
    version_added: 1.1.0
extends_documentation_fragment:
  - mailops.exchange.attributes
  - mailops.exchange.attributes.CHANGES
  - mailops.exchange.step
notes:
  - The nodes of a cluster with Exchange 2003 or earlier are not all restarted together while a virtual server is
    online. Set C(serial) to 1 in the play. A task with a condition is refused only for the last node that gets to it.
  - With Exchange 2013 and later, a member of a database availability group (DAG) is not restarted if the DAG would lose
    quorum, or a database its last usable copy. Other members in the same batch count as down. A member that is not
    drained is restarted with a warning. Drain it with M(mailops.exchange.server_maintenance).
  - If you drain a DAG member with your own tasks, switch its databases over, and either pause its cluster node or block
    activation. The module then recognizes it as drained, and assumes that the batch's undrained members stay up.
  - A DAG's database copies are read with Exchange's cmdlets, as set in C(module_defaults) for
    C(group/mailops.exchange.shell) or in C(mailops_exchange_shell), and otherwise on the server itself. If that fails,
    the module refuses a member that is not drained, unless C(mailops_exchange_copies_left) is V(0).
  - The module first waits up to two hours for a running installer, whoever has started it, and fails if it has not
    ended by then. Up to Windows Server 2003, it sees only the installations of Windows Installer.
  - A restart or shutdown that is scheduled for later (error 1190) is cancelled, and RV(due) says so.
  - The module waits for a host that does not respond if the task has O(required) or O(boot_time), or if the collection
    has changed the host in the last four hours. Otherwise, and in check mode, the host is reported as unreachable.
  - The module uses C(shutdown.exe). The restart is verified by the new boot time.
seealso:
  - module: mailops.exchange.exchange_info
  - module: mailops.exchange.update_install
  - plugin: mailops.exchange.winrm
    plugin_type: connection
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
# A host without users, such as a passive cluster node.
- name: Restart the host
  mailops.exchange.host_restart:
    reason: Monthly maintenance

# A server with Exchange 2013 or later.
- name: Put the server into maintenance mode
  mailops.exchange.server_maintenance:
    state: entered
    servers:
      - ex2.contoso.example
      - ex1.contoso.example

- name: Restart the server
  mailops.exchange.host_restart:
    reason: Monthly maintenance

- name: Take the server out of maintenance mode
  mailops.exchange.server_maintenance:
    state: left
    servers:
      - ex2.contoso.example
      - ex1.contoso.example

# Restart after an installation.
- name: Copy the package
  mailops.exchange.update_package:
    update: exchange2003-sp2

- name: Install the service pack
  mailops.exchange.update_install:
    update: exchange2003-sp2
  register: installed

- name: Restart if Setup asks for it
  mailops.exchange.host_restart:
    reason: Exchange 2003 service pack 2
    required: "{{ installed.restart_required }}"
    boot_time: "{{ installed.boot_time }}"
"""

RETURN = r"""
---
extends_documentation_fragment:
  - mailops.exchange.results.COMMAND
  - mailops.exchange.results.PROGRESS
  - mailops.exchange.results.STEP
msg:
  description: A one-sentence summary of the result.
  returned: always
  type: str
  sample: The host was restarted and is back after 271 seconds.
before:
  description: The boot time before the task.
  returned: success
  type: dict
  sample:
    boot_time: "20261122101500.500000+060"
after:
  description: The boot time after the task. In check mode, this is a prediction.
  returned: success
  type: dict
  sample:
    boot_time: "20261122224810.500000+060"
seconds:
  description: Seconds until the host was back.
  returned: when the host was restarted
  type: int
  sample: 271
reason:
  description: The value of O(reason), for the change record.
  returned: when the host was restarted
  type: str
  sample: Monthly maintenance
  version_added: 1.4.0
due:
  description: Follow-up tasks, for the change record.
  returned: when a scheduled restart was cancelled, or a restart is still pending
  type: list
  version_added: 1.7.0
  elements: str
  sample:
    - "ex1: A scheduled restart or shutdown was cancelled, to restart the server at once."
"""
