#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action approved_plan, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
---
module: approved_plan
short_description: "Internal: Save the approved plan on a server for a rerun"
version_added: 1.0.0
description:
  - Writes, reads or removes a file on the host that contains the plan of a run
    (C(C:\Windows\mailops\roll\approved.json)).
  - When an AWX job is canceled, its files are lost. The next job has only the approved digest, and uses this file to
    check that the remaining work was part of that plan.
options:
  state:
    description:
      - Whether to write, remove or only read the saved plan.
    type: str
    choices:
      - read
      - present
      - absent
    default: read
  plan:
    description:
      - The plan to save (RV(mailops.exchange.rolling_plan#module:plan)). Required with O(state=present).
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

- name: Create the plan and compare it with the approved one
  mailops.exchange.rolling_plan:
    updates: exchange2003-sp2
    estate: "{{ exchange_roll_estate }}"
    approved_digest: "{{ approved_plan }}"
    approved_packed: "{{ left.packed }}"
"""

RETURN = r"""
---
msg:
  description: A sentence that says whether a plan is saved.
  returned: always
  type: str
  sample: There is an approved plan.
packed:
  description: The plan as a string for O(mailops.exchange.rolling_plan#module:approved_packed). Empty if there is none.
  returned: with O(state=read)
  type: str
  sample: ""
"""
