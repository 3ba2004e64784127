#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action setup_trial, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
---
module: setup_trial
short_description: "Internal: Test on a host what the installers of its updates will need"
version_added: 1.0.0
description:
  - Tests the logon of the setup account, by a scheduled task that does nothing and is removed at once (over
    P(mailops.exchange.rpc#connection) by a service). The result shows whether the task had administrator rights.
  - Reads packages on a share from the host itself, with the SHA-256 or the size from the catalogue, and tests whether
    the control node can copy its own files to the host.
  - If a host has refused the password of an account, it is not tested on others, because that would lock the account.
  - If no installer has to run, or an earlier run has begun work on the host, nothing is tested. Nothing stays on the
    host.
options:
  updates:
    description:
      - Keys of the updates to install, in their order.
    type: list
    elements: str
    required: true
  verify:
    description:
      - How packages are verified. V(hash) uses SHA-256, V(size) the number of bytes. By default as in the catalogue.
    type: str
    choices:
      - hash
      - size
  copy_medium:
    description:
      - Whether the host gets its own copy of a cumulative update's medium. Otherwise the setup account must be able to
        read the medium on its share.
      - By default C(mailops_exchange_copy_medium).
    type: bool
    default: false
  found:
    description:
      - RV(mailops.exchange.host_look#module:found) of the host. It shows what is still to be installed.
    type: dict
    required: true
  account:
    description:
      - Account that runs setup. By default C(mailops_exchange_setup_user), without it that of the connection.
    type: str
  password:
    description:
      - Password of O(account).
      - By default C(mailops_exchange_setup_password).
    type: str
  try_account:
    description:
      - Whether the account is tested. Set V(false) for one that the domain has already refused.
    type: bool
    default: true
  share_user:
    description:
      - Account that may read the share. By default C(mailops_exchange_share_user), or else the accounts that
        M(mailops.exchange.update_package) tries.
    type: str
  share_password:
    description:
      - Password of O(share_user).
      - By default C(mailops_exchange_share_password).
    type: str
  setup_method:
    description:
      - Whether a job or an operator runs the setup, as in M(mailops.exchange.preflight).
      - By default C(mailops_exchange_setup_method).
    type: str
    choices:
      - auto
      - command
      - operator
    default: auto
  connector:
    description:
      - Whether Active Directory Connector is upgraded, if the host has it.
      - By default C(mailops_exchange_connector).
    type: str
    choices:
      - upgrade
      - leave
    default: upgrade
  connector_by_job:
    description:
      - Whether a job on the host runs the connector's setup.
    type: bool
    default: false
extends_documentation_fragment:
  - mailops.exchange.attributes
  - mailops.exchange.attributes.CHANGES
  - mailops.exchange.update.CATALOGUE
seealso:
  - module: mailops.exchange.preflight
  - module: mailops.exchange.update_install
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
- name: Read which updates are missing
  mailops.exchange.host_look:
    updates:
      - exchange-2026-10-su
    catalogue:
      - packages
  register: looked

- name: Test what its installer will need
  mailops.exchange.setup_trial:
    updates:
      - exchange-2026-10-su
    catalogue:
      - packages
    found: "{{ looked.found }}"
"""

RETURN = r"""
---
msg:
  description: The result, in a sentence.
  returned: always
  type: str
  sample: What the installers need was tried.
tried:
  description:
    - The results, in the form that M(mailops.exchange.preflight) needs for each host. C(left_out) is the reason why
      something was not tested.
  returned: success
  type: dict
  contains:
    account:
      description:
        - The account, whether its job was an C(administrator), and C(problem) with C(remedy) if its logon was refused.
          Null if no job needs an account.
      type: dict
      returned: when something was tried
    copying:
      description: Reason why files of the control node cannot be copied; null if none has to be.
      type: dict
      returned: when something was tried
    packages:
      description: Path of each package on a share, in small letters, with C(size) and C(sha256) as the host reads it.
      type: dict
      returned: when something was tried
  sample:
    account:
      name: CONTOSO\exsetup
      administrator: true
      problem: ""
      remedy: ""
    copying: null
    packages: {}
"""
