#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action preflight_facts, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
---
module: preflight_facts
short_description: "Internal: Read the data of a host that the gates before an update need"
version_added: 1.0.0
description:
  - Reads the clock, the evidence of backups in the event log, all services, the processes, the free space of the
    drives that matter, whether a restart is pending, the local administrators and the language.
  - It does not depend on the language of the host, only on numbers, sources and insertion strings.
  - Unknown data is missing, with the reason in RV(facts.problems), and the gate that needs it reports that.
  - The module only reads. M(mailops.exchange.preflight) judges by what it returns.
options:
  role:
    description:
      - V(server) for an Exchange server, V(controller) for a domain controller, of which only clock, backups and
        processes matter.
    type: str
    choices:
      - server
      - controller
    default: server
  lookback:
    description:
      - Hours of the event log in which to search for backups.
    type: int
    default: 192
  updates:
    description:
      - Keys of the updates of the run. Packages on a share of this host are read there.
    type: list
    elements: str
    default: []
extends_documentation_fragment:
  - mailops.exchange.attributes
  - mailops.exchange.attributes.READS
  - mailops.exchange.reach
  - mailops.exchange.update.CATALOGUE
seealso:
  - module: mailops.exchange.preflight
  - module: mailops.exchange.exchange_info
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
- name: Read the data for the gates
  mailops.exchange.preflight_facts:
  register: preflight

- name: Read the backups of a domain controller
  mailops.exchange.preflight_facts:
    role: controller
  register: preflight
"""

RETURN = r"""
---
msg:
  description: The result, in a sentence.
  returned: always
  type: str
  sample: Everything could be read.
facts:
  description: What was read.
  returned: success
  type: dict
  contains:
    time:
      description: The host's own time in seconds since 1970; null if unknown.
      type: float
      returned: always
    drift:
      description: Minimum number of seconds by which the host's clock is ahead of the control node's.
      type: float
      returned: always
    backup:
      description:
        - Evidence of backups.
        - C(engine) has under C(databases) each database file with a full backup, under C(failed) the storage groups
          with a failed one, and under C(running) those with one in progress, with their ages in hours.
        - C(system_state) is the age in hours of the newest system-state backup, or null.
        - C(problem) is the reason why the event log was not read, or null.
      type: dict
      returned: always
    system:
      description:
        - The Windows of the host, from V(nt4) and V(2000) to V(server2025), or V(workstation); null if unknown.
      type: str
      returned: always
    server_backup:
      description: Whether its backup program is Windows Server Backup, whose events are not read here.
      type: bool
      returned: always
    rights:
      description: V(administrator), V(none), or V(unknown) if the host does not return it.
      type: str
      returned: for a server
    services:
      description: Short name of each service with C(display_name), C(state) and C(start_type).
      type: dict
      returned: for a server
    processes:
      description: Image names of the processes, each once; null if unknown.
      type: list
      elements: str
      returned: always
    domain:
      description: Full name of the domain; null if unknown.
      type: str
      returned: for a domain controller
    connector:
      description: Whether Active Directory Connector is installed; null if unknown.
      type: bool
      returned: for a domain controller
    packages:
      description: Path of each package that lies on a share of this host, with its C(size) and C(sha256), or null.
      type: dict
      returned: always
    drives:
      description:
        - Drive, or folder of a mounted volume, with C(free) bytes (null if unknown) and its use (C(for)).
      type: dict
      returned: for a server
    pending_restart:
      description: Signs of a pending restart; empty for none.
      type: list
      elements: str
      returned: for a server
    waiting_files:
      description: The first files that Windows replaces or deletes at its next start, in words; null if unknown.
      type: list
      elements: str
      returned: for a server
    account:
      description: User of the connection; null without a password, with which no setup could log on.
      type: str
      returned: always
    administrators:
      description: Direct members of the local administrators; null if unknown.
      type: list
      elements: str
      returned: for a server
    code_page:
      description: Code page of the console.
      type: int
      returned: for a server
    language:
      description: Language of Windows as a number of the registry, V(0409) for English.
      type: str
      returned: for a server
    databases:
      description: Files of the databases of Exchange 5.5, as its registry names them; null on other servers.
      type: list
      elements: str
      returned: for a server
    application_server:
      description: Whether Windows is an application server of Terminal Services; null if unknown.
      type: bool
      returned: for a server
    install_path:
      description: Folder of Exchange.
      type: str
      returned: for a server
    quorum:
      description: C(resource) is the quorum in the cluster's registry; null if the host is not a running node.
      type: dict
      returned: for a server
    web_certificates:
      description:
        - Thumbprints of the certificates with which IIS serves Exchange 2013 and later, at the ports 443 and 444; null
          if unknown.
      type: list
      elements: str
      returned: for a server
    lost_web_certificates:
      description:
        - Bindings of IIS at the ports 443 and 444 whose certificate or private key is missing on the server, such as
          V(0.0.0.0:444); null if unknown.
      type: list
      elements: str
      returned: for a server
    keeps_no_passwords:
      description: Whether a policy prevents the host from storing passwords, which a scheduled task with an account
        needs.
      type: bool
      returned: for a server
    problems:
      description: Unknown data, with the reason.
      type: dict
      returned: always
  sample:
    time: 1795381462.0
    drift: 0.0
    backup:
      engine:
        databases: {}
        failed: {}
        running: []
      system_state: 6.0
      problem: null
    problems: {}
"""
