#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action host_restart, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
---
module: host_restart
short_description: Restart a Windows host if necessary, and wait until it has really started
version_added: 1.0.0
description:
  - Restarts the host with C(shutdown.exe) and waits until Windows has started and no service is starting or stopping. A
    changed boot time proves the restart.
  - A server is restarted only if the installer or the update requires it. Pass this as O(required).
  - Give O(boot_time) so that a task which is repeated after a lost connection does not restart the host twice.
options:
  reason:
    description:
      - Reason for the event log of the host, at most 127 characters.
    type: str
    required: true
  required:
    description:
      - Whether a restart is needed. With V(false) nothing is done. By default it is needed.
    type: bool
  boot_time:
    description:
      - Boot time from M(mailops.exchange.exchange_info) or M(mailops.exchange.update_install). The host is restarted
        only if it has not restarted since. If it does not respond, the task waits, because it may be starting.
    type: str
  timeout:
    description:
      - Seconds for the host to start, and for its services to settle. Windows may install its own updates in this time.
      - If a host does not shut down within ten minutes, the task fails after half an hour, unless Windows is installing
        updates.
      - By default C(mailops_exchange_restart_timeout).
    type: int
    default: 7200
  web_port:
    description:
      - Port on which the server accepts clients by TLS. If it answers while WinRM does not, the task reports that
        Windows is up. With V(0), and up to Windows Server 2003, it is not tested.
      - By default C(mailops_exchange_web_port).
    type: int
    default: 443
    version_added: 1.1.0
extends_documentation_fragment:
  - mailops.exchange.attributes
  - mailops.exchange.attributes.CHANGES
  - mailops.exchange.step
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
- name: Restart after a security update, which takes effect with a restart only
  mailops.exchange.host_restart:
    reason: Security update of October 2026

- name: Restart if the installer asked for it
  mailops.exchange.host_restart:
    reason: Exchange 2003 service pack 2
    required: "{{ installed.restart_required }}"
    boot_time: "{{ installed.boot_time }}"
"""

RETURN = r"""
---
msg:
  description: The result, in a sentence.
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
  description: The boot time after the task; in check mode, the expected one.
  returned: success
  type: dict
  sample:
    boot_time: "20261122224810.500000+060"
seconds:
  description: Seconds until the host was back.
  returned: when it was restarted
  type: int
  sample: 271
exit_code:
  description: Exit code of the command that failed.
  returned: on failure of a command
  type: int
  sample: 5015
output:
  description: Output of that command.
  returned: on failure of a command
  type: str
  sample: System error 5015 has occurred.
progress:
  description: Progress messages of the task until it failed.
  returned: on failure after a change had begun
  type: list
  elements: str
  sample:
    - "waiting for the group EVS1 to be online: 30 s of at most 15 min"
step:
  description: Keys of O(step) for the change record.
  returned: when O(step) was given
  type: dict
  sample:
    index: 4
    host: n2
    cluster: mail
    step: move_group
    object: EVS1
    phase: free
    unpredictable: false
    reason: A node is updated only while it owns no group.
"""
