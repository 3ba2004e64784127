#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action setup_log_info, which runs on the control node."""

DOCUMENTATION = r"""
---
module: setup_log_info
short_description: Explain why Setup of Exchange 2013 or later failed
version_added: 1.0.0
description:
  - Reads the most recent Exchange Setup run from C(ExchangeSetup.log) on a server, and reports its result, its
    progress, and the remedy for each known error.
  - The task succeeds even if Setup failed. It changes nothing on the server.
options:
  path:
    description:
      - Path of the Setup log, or of a copy of it, on the server.
    type: str
    default: C:\ExchangeSetupLogs\ExchangeSetup.log
extends_documentation_fragment:
  - mailops.exchange.attributes
  - mailops.exchange.attributes.READS
notes:
  - Setup always logs in English. Only the relevant lines are read.
seealso:
  - module: mailops.exchange.exchange_info
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
- name: Find out why the cumulative update was not installed
  mailops.exchange.setup_log_info:
  register: found

- name: Show each cause with its remedy
  ansible.builtin.debug:
    var: found.troubles
"""

RETURN = r"""
---
setup:
  description: The most recent Setup run, or null if there is no log.
  returned: success
  type: dict
  contains:
    product:
      description: The product being installed.
      type: str
      returned: always
    version:
      description: Build of the installation media.
      type: str
      returned: always
    from_version:
      description: Build that was installed before; empty if there was none.
      type: str
      returned: always
    task:
      description: The Setup action, which is V(upgrade), V(install), V(uninstall), or a preparation such as
        V(preparead).
      type: str
      returned: always
    begun:
      description: When Setup started, according to the log, which has no time zone.
      type: str
      returned: always
    last:
      description: Time of the last log entry, without a time zone.
      type: str
      returned: always
    result:
      description: The result, which is V(succeeded), V(prerequisites) (the readiness checks failed, and the server is
        unchanged), V(broken_off) (Setup failed partway), or V(unfinished) (Setup is still running or was killed).
      type: str
      returned: always
    at:
      description: The component that Setup reached.
      type: str
      returned: always
    role:
      description: The role of the component that Setup reached, if the log names it.
      type: str
      returned: always
    step:
      description: Setup's own name for the failed step, which stays the same across releases.
      type: str
      returned: always
    exit_code:
      description: Exit code, or null if Setup has not ended. The Setup wizard exits with 0 even after an error.
      type: int
      returned: always
    rules:
      description: Setup's rule names for the failed prerequisites.
      type: list
      elements: str
      returned: always
    required:
      description: Setup's messages for the failed prerequisites.
      type: list
      elements: str
      returned: always
    errors:
      description: The errors, without duplicates.
      type: list
      elements: str
      returned: always
    warnings:
      description: The warnings, without duplicates. Setup sometimes stops with only a warning.
      type: list
      elements: str
      returned: always
  sample:
    product: Exchange Server 2019
    version: 15.2.1748.10
    from_version: 15.2.1544.4
    task: upgrade
    begun: 12/13/2026 22:04:31
    last: 12/13/2026 22:41:07
    result: broken_off
    at: Bridgehead Role Setter
    role: "Mailbox role: Transport service"
    step: BridgeheadRoleSetterComponent___115c1108e99e4560bd2c03c0fec99908
    exit_code: 1
    rules: []
    required: []
    errors:
      - Cannot start service MSExchangeServiceHost on computer '.'.
    warnings: []
troubles:
  description: The identified causes, most likely first. Unknown errors have the C(id) V(unknown).
  returned: success
  type: list
  elements: dict
  contains:
    id:
      description: Keyword of the cause.
      type: str
      returned: always
    explanation:
      description: What is wrong.
      type: str
      returned: always
    remedy:
      description: What to do.
      type: str
      returned: always
    evidence:
      description: The Setup messages that point to this cause.
      type: str
      returned: always
    source:
      description: Source of the explanation, and how reliable it is.
      type: str
      returned: always
  sample:
    - id: services_disabled
      explanation: A service cannot be started, because it is disabled.
      remedy: Restore the startup types of the services, and run the same Setup again.
      evidence: Cannot start service MSExchangeServiceHost on computer '.'.
      source: published setup logs
way_on:
  description: How to continue, which is to rerun Setup, use the Setup wizard, or recover the server. Empty if Setup
    completed.
  returned: success
  type: str
  sample: Setup has changed nothing. Fix the cause, then run it again.
msg:
  description: A summary of the result in a few sentences.
  returned: always
  type: str
  sample: Setup for Exchange Server 2019 15.2.1748.10 (upgrade, started 12/13/2026 22:04:31) failed partway.
"""
