#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action server_claim, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
---
module: server_claim
short_description: "Internal: Claim a server for a run"
version_added: 1.0.0
description:
  - Writes or removes a small file on the server (C(C:\Windows\mailops\roll\run.json)) that says which run is working
    there, from which control node, and since when. Only one run at a time can have it.
  - Claim all servers that can replace each other with one task, in a loop in the order of their names. After the first
    server that another run has claimed, the remaining ones are skipped.
  - The file gets a heartbeat while a task of the same run waits for something on the server. After 20 minutes without
    one a run counts as dead, and the next one takes its place. On the same control node, the process of the run decides
    that instead.
  - A run never takes back a server that another one has taken over. Its tasks fail there.
  - The claim is no change of the server, so RV(ignore:changed) is always false.
options:
  state:
    description:
      - Whether to claim the server or to release it. V(observed) only reads who has claimed it, and whether it is in
        maintenance.
    type: str
    choices:
      - observed
      - taken
      - released
    default: taken
  maintenance:
    description:
      - Server that stays in maintenance beyond the end of the run. With O(state=released) the file is also removed if
        another run has written it for the same server.
      - Such a file of the same user counts as this run's own, and is left as it is.
    type: str
  silent:
    description:
      - Whether the run may send no heartbeat for up to four hours, until its next task that claims the server. Set this
        before long tasks that do not belong to this collection.
    type: bool
    default: false
  take_over:
    description:
      - Name of a run that has certainly ended, as in RV(other).
      - By default C(mailops_exchange_take_over).
    type: str
extends_documentation_fragment:
  - mailops.exchange.attributes
  - mailops.exchange.attributes.CHANGES
  - mailops.exchange.reach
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
- name: Claim the members for this run
  mailops.exchange.server_claim:
  loop:
    - ex1
    - ex2
  delegate_to: "{{ item }}"
  register: claimed
  run_once: true

- name: Release a member for other runs
  mailops.exchange.server_claim:
    state: released
"""

RETURN = r"""
---
msg:
  description: Name of the run that is working there, in a sentence.
  returned: always
  type: str
  sample: This run is at work there.
other:
  description:
    - Another run that is working on the server, as C(at_work) of M(mailops.exchange.host_look), or null. If there is
      one, nothing was changed.
  returned: success
  type: dict
  sample:
    run: run-3f9a1c2e
    out: ""
    quiet: 45.0
    user: rossi
    since: by a run on ctl1, since 22:14 UTC
    words: rossi is at work by a run on ctl1, since 22:14 UTC
    over: false
maintenance:
  description: Null, or how far a run has put the server into maintenance, as M(mailops.exchange.host_look) returns it.
  returned: with O(state=observed)
  type: dict
  sample:
    offline: true
    leaving: false
    policy:
    since: 1797373000.0
progress:
  description: Progress messages of the task until it failed.
  returned: on failure after a change had begun
  type: list
  elements: str
  sample: []
"""
