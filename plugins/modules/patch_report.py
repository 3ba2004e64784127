#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action patch_report, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
---
module: patch_report
short_description: Report which Exchange server lacks which update
version_added: 1.0.0
description:
  - Reports for each server which updates it lacks, whether Microsoft still supports it, and what an interrupted update
    has left behind. The playbook C(mailops.exchange.verify) begins with this report.
  - The report appears as a table on the terminal, and as C(patches.html) and C(patches.json) next to the change record.
  - No server is contacted. An outdated server is no failure.
  - Security updates count for Exchange 2013 and later, service packs for older versions.
options:
  hosts:
    description:
      - Host with C(found) of M(mailops.exchange.host_look).
    type: dict
    required: true
  expected:
    description:
      - The hosts of the report. One that is not in O(hosts) could not be read. By default all of O(hosts).
    type: list
    elements: str
    default: []
  updates:
    description:
      - Updates of a run. A server with these counts as current, even if there are newer ones.
    type: list
    elements: str
    default: []
  folder:
    description:
      - Folder for the page and the JSON file. By default the folder of the change record.
    type: path
  metrics:
    description:
      - File for the textfile collector of Prometheus' node exporter. Its name must end in C(.prom).
      - By default C(mailops_exchange_metrics).
    type: path
extends_documentation_fragment:
  - mailops.exchange.attributes.CONTROL
  - mailops.exchange.update.CATALOGUE
seealso:
  - module: mailops.exchange.host_look
  - module: mailops.exchange.organization_info
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
- name: Read each server
  mailops.exchange.host_look:
    updates:
      - exchange-newest-su
  register: looked

- name: Report missing updates
  mailops.exchange.patch_report:
    hosts: "{{ dict(ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, ['looked', 'found']))) }}"
    metrics: /var/lib/node_exporter/exchange.prom
  run_once: true
"""

RETURN = r"""
---
servers:
  description: A row for each server. Those that need attention come first.
  returned: success
  type: list
  elements: dict
  contains:
    host:
      description: The host.
      type: str
      returned: always
    state:
      description: V(current), V(behind), or V(unknown) for one that could not be read.
      type: str
      returned: always
    exchange:
      description: Product and cumulative update or service pack in words.
      type: str
      returned: always
    product:
      description: V(5.5), V(2000), V(2003), V(2013), V(2016), V(2019) or V(se).
      type: str
      returned: always
    build:
      description: The build, with its security update since Exchange 2013.
      type: str
      returned: always
    cumulative_update:
      description: The cumulative update, since Exchange 2013.
      type: str
      returned: always
    has:
      description:
        - The release of the server, or the key of an update that is newer than the collection.
        - Null if it has none, or if it is unknown.
      type: str
      returned: always
    newest:
      description: The newest release for it.
      type: str
      returned: always
    lacks:
      description: All missing releases, the oldest first. The newest one includes the others.
      type: list
      elements: str
      returned: always
    supported_until:
      description: The last day of Microsoft's support; null where none is set.
      type: str
      returned: always
    supported:
      description: Whether that day is in the future. Paid support after it does not count.
      type: bool
      returned: always
    remarks:
      description: Problems that need attention, in sentences.
      type: list
      elements: str
      returned: always
    to_get:
      description:
        - The package of the newest release that it lacks, else its download, or the reason why there is none.
        - Null where it lacks nothing.
      type: str
      returned: always
    words:
      description: State of the server, in sentences that follow its name.
      type: str
      returned: always
  sample:
    - host: ex1
      state: behind
      exchange: Exchange SE RTM
      product: se
      build: 15.2.2562.53
      cumulative_update: RTM
      has: exchange-2026-09-su-v2
      newest: exchange-2026-10-su
      lacks:
        - exchange-2026-10-su
      supported_until:
      supported: true
      remarks: []
      to_get: >-
        Download from Microsoft: Security update of October 2026 for Exchange SE RTM
        (the .msp from https://www.catalog.update.microsoft.com/Search.aspx?q=KB5128895, or
        ExchangeSubscriptionEdition-KB5128895-x64-en.exe, https://support.microsoft.com/help/5128895).
      words: "lacks updates: exchange-2026-10-su."
files:
  description: The files that were written.
  returned: success
  type: list
  elements: str
  sample:
    - /home/anna/exchange/record/patches.json
msg:
  description: The report in a sentence.
  returned: always
  type: str
  sample: 4 of 5 servers up to date, 1 behind.
"""
