#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action stale_state, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
---
module: stale_state
short_description: "Internal: delete what interrupted runs have left on a server"
version_added: 1.1.0
description:
  - For Exchange 2013 and later. Deletes the scheduled tasks of installers and shells that have ended, because Windows
    stores a password with each of them.
  - Deletes the obsolete entries of the state file, such as those of a maintenance that an administrator has ended by
    hand more than a day ago. Nothing is restored from them.
  - A server that another run has locked stays as it is.
options:
  jobs:
    description:
      - Keys of the updates whose jobs are deleted with their exit codes, as in C(leftovers.jobs) of
        M(mailops.exchange.host_look). A job that runs is never deleted.
    type: list
    elements: str
    default: []
  take_over:
    description:
      - Name of a run that has certainly ended.
      - By default C(mailops_exchange_take_over).
    type: str
extends_documentation_fragment:
  - mailops.exchange.attributes
  - mailops.exchange.attributes.CHANGES
seealso:
  - module: mailops.exchange.host_look
  - module: mailops.exchange.server_maintenance
  - plugin: mailops.exchange.winrm
    plugin_type: connection
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
- name: Delete what interrupted runs have left
  mailops.exchange.stale_state:
    jobs:
      - exchange2019-cu15
"""

RETURN = r"""
---
msg:
  description: The result, in a sentence.
  returned: always
  type: str
  sample: What interrupted runs had left is deleted.
due:
  description: Follow-up tasks, with the commands for what was not restored.
  returned: success
  type: list
  elements: str
  sample: []
progress:
  description: Progress messages of the task until it failed.
  returned: on failure after a change had begun
  type: list
  elements: str
  sample: []
"""
