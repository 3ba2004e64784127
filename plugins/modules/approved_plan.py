#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action approved_plan, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
---
module: approved_plan
short_description: "Internal: Save the approved plan on a server, for a run that continues it"
version_added: 1.0.0
description:
  - Writes the plan that a run carries out into a file on the host (C(C:\Windows\mailops\roll\approved.json)), reads it,
    or removes it.
  - The files of a cancelled AWX job are lost. The next job only has the approved digest, and uses this file to check
    whether the remaining work was part of that plan.
options:
  state:
    description:
      - Whether the plan must be there, or is only read.
    type: str
    choices:
      - read
      - present
      - absent
    default: read
  plan:
    description:
      - RV(mailops.exchange.rolling_plan#module:plan). Needed with O(state=present).
    type: dict
extends_documentation_fragment:
  - mailops.exchange.attributes
  - mailops.exchange.attributes.CHANGES
seealso:
  - module: mailops.exchange.rolling_plan
  - plugin: mailops.exchange.winrm
    plugin_type: connection
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
- name: Read the approved plan of an earlier run
  mailops.exchange.approved_plan:
  register: left

- name: Make the plan, and compare it with the approved one
  mailops.exchange.rolling_plan:
    updates: exchange2003-sp2
    estate: "{{ exchange_roll_estate }}"
    approved_digest: "{{ approved_plan }}"
    approved_packed: "{{ left.packed }}"
"""

RETURN = r"""
---
msg:
  description: What is there, in a sentence.
  returned: always
  type: str
  sample: There is an approved plan.
packed:
  description: >-
    The plan as a text for O(mailops.exchange.rolling_plan#module:approved_packed); empty if there is none.
  returned: with O(state=read)
  type: str
  sample: ""
"""
