#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action connection_doctor, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
---
module: connection_doctor
short_description: Check step by step whether the collection can work with a host
version_added: 1.0.0
description:
  - Checks everything that this collection needs on the control node, in the connection and on the host, and shows the
    result and remedy of each step. A failed step does not prevent others that can still run.
  - The steps are the host's name and port, the service that responds there, the logon, rights, clock, code page,
    Windows, the programs on the host, Exchange with its remote shell, disk space, the setup account, the packages and
    their share, the directory, and the libraries on the control node.
  - Shows warnings and failures on the terminal, and all steps with C(-v) or in AWX. Fails if a step has failed. A host
    that does not respond is a failed step, not an unreachable host.
  - Nothing stays on the host. A scheduled task that does nothing tests the logon of the setup account, and the share is
    connected. Both are removed again, and check mode does neither.
options:
  updates:
    description:
      - Keys of the updates to install. The catalogue then has the paths of their packages.
    type: list
    elements: str
    default: []
  setup_account:
    description:
      - Account that runs setup. By default C(mailops_exchange_setup_user), without it that of the connection.
    type: str
  setup_password:
    description:
      - Password of O(setup_account). With it, the logon is tested at the domain controller of O(directory) and by a job
        on the host. Without it, no logon is tested.
      - By default C(mailops_exchange_setup_password).
    type: str
  share:
    description:
      - Path of a package, or of their folder, on the share. By default C(mailops_exchange_share), without it the first
        package of O(updates) on a share.
    type: str
  share_user:
    description:
      - Account that may read the share. By default C(mailops_exchange_share_user), or else the accounts that
        M(mailops.exchange.update_package) tries.
    type: str
  share_password:
    description:
      - Password of O(share_user).
      - By default C(mailops_exchange_share_password).
    type: str
  cmdlets:
    description:
      - Where Exchange's cmdlets run, as in M(mailops.exchange.organization_info). V(remote) is tried in any case.
        V(local) is tried if it is chosen, or if V(remote) fails and this is not check mode.
      - By default C(mailops_exchange_cmdlets).
    type: str
    choices:
      - remote
      - local
  shell:
    description:
      - How to connect to Exchange's remote shell, as in M(mailops.exchange.organization_info). By default to the host
        itself, as the user of the connection.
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
          - Password of that user.
        type: str
      transport:
        description:
          - How to log on.
        type: str
        choices:
          - kerberos
          - negotiate
          - basic
        default: kerberos
      scheme:
        description:
          - By default V(http), and V(https) for the logon V(basic).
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
  copy_medium:
    description:
      - Whether the host gets its own copy of a cumulative update's medium. Otherwise the setup account must be able to
        read the medium on its share.
      - By default C(mailops_exchange_copy_medium).
    type: bool
    default: false
  setup_trial:
    description:
      - Whether a job on the host tests the logon of the setup account. Nothing of it stays there.
      - By default C(mailops_exchange_setup_trial).
    type: bool
    default: true
  disk_space:
    description:
      - Megabytes that must be free on the drives to which an update writes.
      - By default C(mailops_exchange_disk_space).
    type: int
    default: 500
  judged:
    description:
      - Result of an earlier task whose failure was ignored. Nothing is checked then. The task fails if a step failed
        there, with the first remedy and without the list of all steps.
    type: dict
  report:
    description:
      - Results of an earlier task, by host. Nothing is checked then. The task shows the warnings and failures of all
        hosts, each only once, and how many hosts are ready.
    type: dict
    version_added: 1.1.0
  show_problems:
    description:
      - Whether this task shows warnings and failures. Turn it off if a task with O(report) does that.
    type: bool
    default: true
    version_added: 1.1.0
extends_documentation_fragment:
  - mailops.exchange.attributes
  - mailops.exchange.attributes.READS
  - mailops.exchange.update.CATALOGUE
  - mailops.exchange.directory
seealso:
  - module: mailops.exchange.directory_info
  - plugin: mailops.exchange.winrm
    plugin_type: connection
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
- name: Find out what is wrong with a host
  mailops.exchange.connection_doctor:
    updates:
      - exchange2003-sp2
    setup_account: CONTOSO\exsetup
"""

RETURN = r"""
---
msg:
  description: The result, in a sentence.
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
  description: Every step in order.
  returned: always
  type: list
  elements: dict
  contains:
    id:
      description: Keyword for programs.
      type: str
      returned: always
    title:
      description: Checked item.
      type: str
      returned: always
    result:
      description: V(ok), V(warning), V(failed) or V(skipped).
      type: str
      returned: always
    seen:
      description: Observation.
      type: str
      returned: always
    remedy:
      description: Remedy; empty for none.
      type: str
      returned: always
  sample:
    - id: port
      title: Port
      result: ok
      seen: TCP port 5985 answers
      remedy: ""
table:
  description: The same as lines of text.
  returned: always
  type: list
  elements: str
  sample:
    - "mbx1:"
    - "  ok       Port                   TCP port 5985 answers"
"""
