# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action estate_file, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
---
module: estate_file
short_description: "Internal: Describe the servers of a run in an estate file for the lab"
version_added: 1.0.0
description:
  - Writes an estate file, from which the lab (the collection's simulator) builds a model of these servers. It contains
    versions, sites, clusters, DAGs, databases, services, components, certificates, backups, packages and the settings
    of the run.
  - The file contains no addresses, accounts, passwords or mailbox content.
  - A second file (C(estate-without-names.yml)) has the same data with all names replaced, so that it can be shared.
  - Nothing is sent to any host. The C(mailops.exchange.dress_rehearsal) playbook calls this module for you.
options:
  path:
    description:
      - The file to write, relative to the working directory. An existing file is overwritten.
    type: str
    default: rehearsal/estate.yml
  updates:
    description:
      - Keys of the updates in this run.
    type: list
    elements: str
    required: true
  hosts:
    description:
      - The facts of each server, in the format that M(mailops.exchange.preflight) takes.
    type: dict
    required: true
  controllers:
    description:
      - The facts of each domain controller, in the format that M(mailops.exchange.preflight) takes.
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
      - Results of the preflight checks, as returned by M(mailops.exchange.preflight).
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
- name: Write an estate file for the lab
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
    - "dc1: domain controllers are simulated with Windows Server 2003."
msg:
  description: A one-sentence summary of the result.
  returned: always
  type: str
  sample: The servers are saved in /home/exadmin/exchange/rehearsal/estate.yml as a lab estate.
"""
