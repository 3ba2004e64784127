#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action settings, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
---
module: settings
short_description: "Internal: Find all mistakes in the settings of a run before it begins"
version_added: 1.0.0
description:
  - Checks every variable that begins with C(mailops_exchange_), wherever it was set (inventory, C(-e), a survey), for
    all hosts of a run at once, and fails with all mistakes in one message.
  - For an unknown name it suggests a similar one, for an invalid value the expected one, both with the place of the
    variable if Ansible knows it.
  - A blank value counts as not set. C(ansible-doc -t role mailops.exchange.exchange_roll) lists all settings.
  - Nothing is sent to any host.
options:
  hosts:
    description:
      - Names of the hosts of the run. Its updates are those of the first one.
    type: list
    elements: str
    required: true
  asked:
    description:
      - Names of other hosts that are only read. The module checks whether they have a password, and whether it belongs
        to their accounts.
    type: list
    elements: str
    default: []
  update:
    description:
      - Whether C(mailops_exchange_update) is required.
    type: bool
    default: true
extends_documentation_fragment:
  - mailops.exchange.attributes.CONTROL
seealso:
  - plugin: mailops.exchange.setting
    plugin_type: filter
  - module: mailops.exchange.preflight
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
- name: Check the settings of all servers
  mailops.exchange.settings:
    hosts: "{{ ansible_play_hosts_all }}"
  run_once: true
"""

RETURN = r"""
---
msg:
  description: The result, in a sentence; all mistakes if there are any.
  returned: always
  type: str
  sample: >-
    mailops_exchange_canery is not known (/srv/mail/inventory.yml, line 12). Did you mean mailops_exchange_canary?
problems:
  description: The mistakes, each with C(host) (empty if it concerns no single one), C(what) and C(remedy).
  returned: on failure
  type: list
  elements: dict
  sample:
    - host: ""
      what: mailops_exchange_home is 'west' (/srv/mail/inventory.yml, line 14)
      remedy: It must be preferred, as_found or stay.
refused:
  description: Whether the run is refused.
  returned: on failure
  type: bool
  sample: true
"""
