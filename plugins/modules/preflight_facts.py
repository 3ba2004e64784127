#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action preflight_facts, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
---
module: preflight_facts
short_description: "Internal: Gather host facts for the preflight checks"
version_added: 1.0.0
description:
  - Reads the clock, backup events, services, processes, free space on the relevant drives, pending restarts, local
    administrators and language.
  - The module works in any Windows language, because it relies only on event IDs, sources and insertion strings.
  - A fact that cannot be read is omitted, with the reason in RV(facts.problems). The check that needs it reports this.
  - The module changes nothing. M(mailops.exchange.preflight) evaluates its results.
options:
  role:
    description:
      - Use V(server) for an Exchange server, or V(controller) for a domain controller, where only the clock, backups
        and processes matter.
    type: str
    choices:
      - server
      - controller
    default: server
  lookback:
    description:
      - How many hours of the event log to search for backups.
    type: int
    default: 192
  updates:
    description:
      - Keys of the updates in this run. Packages on a share of this host are read locally.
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
- name: Gather the facts for the preflight checks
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
  description: A one-sentence summary of the result.
  returned: always
  type: str
  sample: Everything could be read.
facts:
  description: The facts that were gathered.
  returned: success
  type: dict
  contains:
    time:
      description: The host's own time in seconds since 1970, or null if unknown.
      type: float
      returned: always
    drift:
      description: Minimum number of seconds by which the host's clock is ahead of the control node's.
      type: float
      returned: always
    backup:
      description:
        - Evidence of backups.
        - C(engine) lists the database files with a full backup (C(databases)), and the storage groups whose backup has
          C(failed) or is C(running), each with its age in hours.
        - C(system_state) is the age of the latest system state backup in hours, or null.
        - C(problem) is the reason why the event log was not read, or null.
      type: dict
      returned: always
    system:
      description:
        - The Windows version, from V(nt4) and V(2000) to V(server2025), or V(workstation). Null if unknown.
      type: str
      returned: always
    server_backup:
      description: Whether the host uses Windows Server Backup, whose events this module does not read.
      type: bool
      returned: always
    rights:
      description: Rights of the connection user, which are V(administrator), V(none), or V(unknown) if the host does
        not report them.
      type: str
      returned: for a server
    services:
      description: Short name of each service with C(display_name), C(state) and C(start_type).
      type: dict
      returned: for a server
    processes:
      description: Image names of the processes, without duplicates, or null if unknown.
      type: list
      elements: str
      returned: always
    domain:
      description: DNS name of the domain, or null if unknown.
      type: str
      returned: for a domain controller
    connector:
      description: Whether Active Directory Connector is installed, or null if unknown.
      type: bool
      returned: for a domain controller
    packages:
      description: Path of each package that is stored on a share of this host, with its C(size) and C(sha256), or null.
      type: dict
      returned: always
    drives:
      description:
        - Drive, or folder of a mounted volume, with C(free) bytes (null if unknown) and its use (C(for)).
      type: dict
      returned: for a server
    pending_restart:
      description: Signs of a pending restart. Empty if there are none.
      type: list
      elements: str
      returned: for a server
    waiting_files:
      description: The first few files that Windows will replace or delete at the next restart, as text, or null if
        unknown.
      type: list
      elements: str
      returned: for a server
    account:
      description: The connection user. Null if there is no password, because Setup could not log on without one.
      type: str
      returned: always
    administrators:
      description: Direct members of the local Administrators group, or null if unknown.
      type: list
      elements: str
      returned: for a server
    code_page:
      description: Code page of the console.
      type: int
      returned: for a server
    language:
      description: The Windows language ID from the registry, such as V(0409) for English.
      type: str
      returned: for a server
    databases:
      description: The Exchange 5.5 database files listed in the registry, or null on other servers.
      type: list
      elements: str
      returned: for a server
    application_server:
      description: Whether Terminal Services is in application server mode, or null if unknown.
      type: bool
      returned: for a server
    install_path:
      description: The Exchange installation folder.
      type: str
      returned: for a server
    quorum:
      description: C(resource) is the quorum in the cluster's registry, or null if the host is not a running node.
      type: dict
      returned: for a server
    web_certificates:
      description:
        - Thumbprints of the IIS certificates for Exchange 2013 and later on ports 443 and 444, or null if unknown.
      type: list
      elements: str
      returned: for a server
    lost_web_certificates:
      description:
        - IIS bindings on ports 443 and 444 whose certificate or private key is missing, such as V(0.0.0.0:444), or null
          if unknown.
      type: list
      elements: str
      returned: for a server
    keeps_no_passwords:
      description: Whether a policy prevents the host from storing passwords. A scheduled task that runs under an
        account needs a stored password.
      type: bool
      returned: for a server
    problems:
      description: Facts that could not be read, each with the reason.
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
