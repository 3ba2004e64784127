#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action capture, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
---
module: capture
short_description: "Internal: Write server responses to a file, without names and secrets"
version_added: 1.0.0
description:
  - Writes every read request in this run, with its response, to a text file that only its owner can read. C(python -m
    lab replay) plays it back.
  - Names, domains, addresses, SIDs, GUIDs and thumbprints are replaced consistently. Numbers and standard Windows and
    Exchange terms are kept. All other text is removed.
  - The C(mailops.exchange.doctor) playbook creates a capture when you specify C(-e capture=FILE).
  - Nothing is sent to any host.
options:
  path:
    description:
      - The file to write. An existing capture is overwritten, but no other file is.
    type: str
    required: true
extends_documentation_fragment:
  - mailops.exchange.attributes.CONTROL
seealso:
  - plugin: mailops.exchange.recorded
    plugin_type: filter
  - module: mailops.exchange.connection_doctor
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
- name: Write the server responses, without names and secrets
  mailops.exchange.capture:
    path: exchange.capture
  run_once: true
"""

RETURN = r"""
---
path:
  description: The full path of the file.
  returned: success
  type: str
  sample: /home/exadmin/exchange/exchange.capture
servers:
  description: Number of servers with responses in the file.
  returned: success
  type: int
  sample: 4
questions:
  description: Number of requests with their responses.
  returned: success
  type: int
  sample: 419
replaced:
  description: Number of names and identifiers that were replaced.
  returned: success
  type: int
  sample: 53
msg:
  description: A one-sentence summary of the result.
  returned: always
  type: str
  sample: The servers' responses are saved in /home/exadmin/exchange/exchange.capture.
"""
