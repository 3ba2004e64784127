# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action estate_file, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
---
module: estate_file
short_description: "Internal: Write the servers of a run to an estate of the lab"
version_added: 1.0.0
description:
  - Writes a file from which the lab makes a model of these servers. It contains versions, sites, clusters and
    availability groups with their databases, services, components, certificates, backups and packages, and the settings
    of the run.
  - It contains no address, account, password or mailbox content.
  - A second file (C(estate-without-names.yml)) has the same data with all names replaced, so that it can be shared.
  - Nothing is sent to any host. The playbook C(mailops.exchange.dress_rehearsal) does all of it.
options:
  path:
    description:
      - The file, relative to the working folder. An existing one is replaced.
    type: str
    default: rehearsal/estate.yml
  updates:
    description:
      - Keys of the updates of the run.
    type: list
    elements: str
    required: true
  hosts:
    description:
      - Data of each server, in the form for M(mailops.exchange.preflight).
    type: dict
    required: true
  controllers:
    description:
      - The same for each domain controller.
    type: dict
    default: {}
  directory:
    description:
      - RV(mailops.exchange.directory_info#module:directory).
    type: dict
  organization:
    description:
      - RV(mailops.exchange.organization_info#module:organization).
    type: dict
  dags:
    description:
      - RV(mailops.exchange.dag_info#module:dags).
    type: dict
    default: {}
  gates:
    description:
      - Results of the gates, as M(mailops.exchange.preflight) returns them.
    type: list
    elements: dict
    default: []
extends_documentation_fragment:
  - mailops.exchange.attributes.CONTROL
  - mailops.exchange.update.CATALOGUE
seealso:
  - module: mailops.exchange.dress_rehearsal
  - module: mailops.exchange.preflight
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
- name: Write the servers to an estate of the lab
  mailops.exchange.estate_file:
    updates:
      - exchange-2026-10-su
    hosts: "{{ preflight_observed }}"
  run_once: true
"""

RETURN = r"""
---
path:
  description: The full path of the file.
  returned: success
  type: str
  sample: /home/exadmin/exchange/rehearsal/estate.yml
not_modelled:
  description: Differences between the real servers and the estate or the lab, in sentences.
  returned: success
  type: list
  elements: str
  sample:
    - "dc1: domain controllers are played with Windows Server 2003."
msg:
  description: The result, in a sentence.
  returned: always
  type: str
  sample: The servers are in /home/exadmin/exchange/rehearsal/estate.yml, as an estate of the lab.
"""
