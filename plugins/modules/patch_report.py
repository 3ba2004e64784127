#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action patch_report, which runs on the control node."""

DOCUMENTATION = r"""
---
module: patch_report
short_description: Report missing updates for each Exchange server
version_added: 1.0.0
description:
  - Reports which updates each server is missing, whether it has a harmful one, whether Microsoft still supports it, and
    what an interrupted update has left behind.
  - No server is contacted. An out-of-date server does not fail the task.
options:
  hosts:
    description:
      - The facts by host. The task file C(facts) of the role C(exchange_roll) sets them as C(exchange_roll_found).
      - A host without facts is reported only if it is in O(expected).
    type: dict
    required: true
  expected:
    description:
      - The hosts to report on. A host that is missing from O(hosts) is reported as unreadable. Defaults to all of
        O(hosts).
    type: list
    elements: str
    default: []
  updates:
    description:
      - The updates that the servers should have. A server that has a specified release is patched, even if newer
        updates exist.
      - With V(exchange-newest-su), V(newest) or an empty list, it must also have every update of Exchange that the
        catalogue knows or that Windows Update offers.
    type: list
    elements: str
    default: []
  plan:
    description:
      - Only the collection's roles need this option.
      - The plan of a run, as in C(exchange_roll_current). A server with steps in it is not patched.
      - An empty dictionary means that no plan could be made.
    type: dict
    version_added: 1.3.0
  problems:
    description:
      - Only the collection's roles need this option.
      - A list of sentences for each host, with what health checks have found. A server with any is not patched.
    type: dict
    default: {}
    version_added: 1.3.0
  folder:
    description:
      - Folder for the HTML and JSON files. Defaults to the folder of the change record.
    type: path
  metrics:
    description:
      - File for the textfile collector of the Prometheus node exporter. Its name must end in C(.prom).
      - By default C(mailops_exchange_metrics).
    type: path
extends_documentation_fragment:
  - mailops.exchange.attributes.CONTROL
  - mailops.exchange.update.CATALOGUE
notes:
  - The report covers security updates for Exchange 2013 and later, and service packs for older versions.
  - Each server gets one verdict, which is patched, missing something, or not known. The exit code of the
    C(mailops.exchange.verify) playbook follows it.
  - The report appears as a table on the terminal, and as C(patches.html) and C(patches.json) next to the change record.
seealso:
  - module: mailops.exchange.organization_info
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
- name: Read each server
  ansible.builtin.import_role:
    name: mailops.exchange.exchange_roll
    tasks_from: facts
  vars:
    mailops_exchange_update: exchange-newest-su

- name: Report missing updates
  mailops.exchange.patch_report:
    hosts: "{{ dict(ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, 'exchange_roll_found'))) }}"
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
      description: Name of the host.
      type: str
      returned: always
    verdict:
      description: Whether the server has O(updates), which is V(patched), V(missing) or V(not_known).
      type: str
      returned: always
      version_added: 1.3.0
    reasons:
      description: Why the server is not patched, each with C(text) and a C(code) of C(docs/reference/verdicts.md).
      type: list
      elements: dict
      returned: always
      version_added: 1.3.0
    fails:
      description: Whether the C(verify) playbook fails for the server.
      type: bool
      returned: always
      version_added: 1.3.0
    complete:
      description: Whether the server has all of O(updates), and its verdict does not fail. Null without O(updates).
      type: bool
      returned: always
    advice:
      description: What to do if it fails. The text is empty if the reasons say that.
      type: str
      returned: always
      version_added: 1.3.0
    out_of_service:
      description: Whether a run has left the server in maintenance mode, or out of its load balancer pool.
      type: bool
      returned: always
      version_added: 1.3.0
    windows_build:
      description: The build of Windows with its last number, such as V(20348.5870), or null.
      type: str
      returned: always
      version_added: 1.3.0
    windows_updated:
      description: The day on which the newest Windows update was installed, or null.
      type: str
      returned: always
      version_added: 1.3.0
    source:
      description: A sentence if Windows Update offers nothing to install, or has not answered. Otherwise null.
      type: str
      returned: always
      version_added: 1.3.0
    asked_microsoft:
      description: Whether Microsoft Update has answered.
      type: bool
      returned: always
      version_added: 1.3.0
    silence_is_proof:
      description:
        - Whether Microsoft Update has answered for a cumulative update that surely still gets security updates, so that
          the age of the catalogue does not matter.
      type: bool
      returned: always
      version_added: 1.4.0
    harmful:
      description: A sentence with a remedy for each installed update that is known to harm Exchange.
      type: list
      elements: str
      returned: always
      version_added: 1.3.0
    state:
      description:
        - The comparison with all known updates, also with those that O(updates) does not specify.
        - The value is V(current), V(behind), or V(unknown) if the server could not be read.
      type: str
      returned: always
    exchange:
      description: The product and its cumulative update or service pack, as text.
      type: str
      returned: always
    product:
      description: The Exchange product, which is V(5.5), V(2000), V(2003), V(2013), V(2016), V(2019) or V(se).
      type: str
      returned: always
    build:
      description: The build. For Exchange 2013 and later, it reflects the security update.
      type: str
      returned: always
    cumulative_update:
      description: The cumulative update, for Exchange 2013 and later.
      type: str
      returned: always
    has:
      description:
        - The installed release, or the key of an update that is newer than the collection.
        - The value is null if no release is installed or it is unknown.
      type: str
      returned: always
    newest:
      description: The latest release for the server.
      type: str
      returned: always
    lacks:
      description:
        - All missing releases, oldest first. The latest one includes the others.
        - After them come the KB numbers of Exchange's updates that only Windows Update knows.
      type: list
      elements: str
      returned: always
    lacks_articles:
      description: The KB articles that the other specified updates would install, or may have missed.
      type: list
      elements: str
      returned: always
      version_added: 1.2.0
    left_out:
      description: The updates that Windows Update offers and that are not installed, each with C(reason) and C(why).
      type: list
      elements: dict
      returned: always
      version_added: 1.2.0
    doubt:
      description: Why it is unknown whether the server has its Windows updates, or null.
      type: str
      returned: always
      version_added: 1.2.0
    supported_until:
      description: The last day of Microsoft support, or null if no date is set.
      type: str
      returned: always
    supported:
      description: Whether the end of support is still in the future. Paid extended support is not considered.
      type: bool
      returned: always
    remarks:
      description: Problems that need attention, in sentences.
      type: list
      elements: str
      returned: always
    to_get:
      description:
        - The package of the latest missing release. Without a package, this is the download, or the reason why there is
          none.
        - The value is null if no update is missing.
      type: str
      returned: always
    links:
      description: Each missing update with the address of its download, which is empty if it is unknown.
      type: dict
      returned: always
      version_added: 1.2.0
    catalogue_date:
      description: The day up to which the catalogue knows Microsoft's releases.
      type: str
      returned: always
      version_added: 1.2.0
    patch_tuesday:
      description: The last Patch Tuesday, if it is after that day and the server still gets updates. Otherwise null.
      type: str
      returned: always
      version_added: 1.2.0
    words:
      description: The verdict with its reasons, as text that follows its name.
      type: str
      returned: always
  sample:
    - host: ex1
      verdict: missing
      fails: true
      reasons:
        - code: specified
          text: "It needs exchange-2026-10-su: KB5128895."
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
      words: "is missing something. It needs exchange-2026-10-su: KB5128895."
files:
  description: The files that were written.
  returned: success
  type: list
  elements: str
  sample:
    - /home/anna/exchange/record/patches.json
msg:
  description: A summary of the report.
  returned: always
  type: str
  sample: 4 of 5 servers patched, 1 missing something.
"""
