#!/usr/bin/python
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action directory_preparation, which runs on the control node."""

DOCUMENTATION = r"""
---
module: directory_preparation
short_description: Prepare Active Directory for an Exchange cumulative update, exactly once
version_added: 1.0.0
description:
  - Prepares Active Directory for a cumulative update of Exchange 2013 or later, and waits until the schema,
    organization and domains have replicated to every relevant domain controller.
  - Nothing runs if Active Directory is already prepared. The module does not install the update, and cannot undo the
    preparation.
options:
  update:
    description:
      - Key of the cumulative update in the catalogue, for example V(exchange2019-cu15).
    type: str
    required: true
  method:
    description:
      - V(run) runs Setup in a job as O(account). V(person) calls an operator.
      - The job runs on the host, with C(/PrepareAD), C(/PrepareAllDomains) or C(/PrepareDomain), as needed. With an
        operator, the module waits until a domain controller shows the result.
      - By default C(mailops_exchange_directory_preparation).
    type: str
    choices:
      - run
      - person
    default: run
  source:
    description:
      - Full path of C(Setup.exe) in the extracted installation media, as seen from the host. Defaults to the path in
        the catalogue.
    type: str
  share_user:
    description:
      - Account that can read the share that holds the installation media.
      - By default C(mailops_exchange_share_user). If that is not set and the host cannot read the share itself, the
        connection account is used.
    type: str
  share_password:
    description:
      - Password of O(share_user).
      - By default C(mailops_exchange_share_password).
    type: str
  account:
    description:
      - Account that runs Setup and reads the installation media. It must be a member of Schema Admins and Enterprise
        Admins.
      - By default C(mailops_exchange_setup_user), or else the connection account, whose password can be entered at the
        prompt (C(-k)).
    type: str
  password:
    description:
      - Password of O(account).
      - By default C(mailops_exchange_setup_password).
    type: str
  timeout:
    description:
      - Seconds to wait for Setup or for the operator.
      - By default C(mailops_exchange_install_timeout).
    type: int
    default: 7200
  replication_timeout:
    description:
      - Seconds to wait for replication. After that, the task fails and names the domain controller that is behind.
      - By default C(mailops_exchange_replication_timeout).
    type: int
    default: 7200
extends_documentation_fragment:
  - mailops.exchange.attributes
  - mailops.exchange.attributes.CHANGES
  - mailops.exchange.call
  - mailops.exchange.directory
  - mailops.exchange.step
  - mailops.exchange.update.CATALOGUE
  - mailops.exchange.directory.CONTROLLERS
notes:
  - The schema and the organization can be prepared only from a host in the same domain and site as the schema master.
  - After an interruption, a rerun picks up the Setup that was already started.
seealso:
  - module: mailops.exchange.directory_info
  - module: mailops.exchange.setup_log_info
  - plugin: mailops.exchange.winrm
    plugin_type: connection
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
# With mailops_exchange_catalogue and mailops_exchange_directory.
- name: Prepare Active Directory
  mailops.exchange.directory_preparation:
    update: exchange2019-cu15
  run_once: true

# Without these settings, and on a server in the site of the schema master.
- name: Prepare Active Directory for Exchange 2019 CU15
  mailops.exchange.directory_preparation:
    update: exchange2019-cu15
    catalogue:
      - our-updates.yml
    directory:
      uri: ldap://dc1.contoso.example
      user: reader@contoso.example
      password: "{{ vault_reader_password }}"
    account: CONTOSO\exsetup
    password: "{{ vault_setup_password }}"
  delegate_to: ex1
  run_once: true
"""

RETURN = r"""
---
extends_documentation_fragment:
  - mailops.exchange.call
  - mailops.exchange.results.PROGRESS
  - mailops.exchange.results.STEP
msg:
  description: A one-sentence summary of the result.
  returned: always
  type: str
  sample: Active Directory is prepared for Exchange 2019 CU15.
before:
  description: The lowest schema, organization and domain versions on any domain controller before the task.
  returned: success
  type: dict
  sample:
    schema: 17003
    organization: 16762
    domain: 13243
after:
  description: The lowest versions after the task. In check mode, these are the predicted versions.
  returned: success
  type: dict
  sample:
    schema: 17003
    organization: 16763
    domain: 13243
method:
  description: The method that was used.
  returned: success
  type: str
  sample: run
problems:
  description: The reasons why Setup did not finish, each with its remedy.
  returned: success
  type: list
  elements: dict
  sample: []
call:
  sample:
    computer: ex1
    task: prepare Active Directory for Exchange 2019 CU15
    away: This takes no server out of service. None is updated until this is done.
progress:
  sample:
    - "waiting for service SNMP to stop: 30 s of at most 5 min"
"""
