# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  module: setup_trial
  short_description: "Internal: Test the installer prerequisites on a host"
  version_added: 1.0.0
  description: Only for the collection's own roles and playbooks.
  options:
    updates:
      description:
        - Keys of the updates to install, in order.
      type: list
      elements: str
      required: true
    verify:
      description:
        - How packages are verified. V(hash) uses the SHA-256, and V(size) uses the size. Defaults to the method in the
          catalogue.
      type: str
      choices:
        - hash
        - size
    copy_medium:
      description:
        - Whether the installation media of a cumulative update is copied to the host. Otherwise the Setup account must be
          able to read it on the share.
        - By default C(mailops_exchange_copy_medium).
      type: bool
      default: false
    found:
      description:
        - C(found) of C(host_info) of the host. It shows what is still to be installed.
      type: dict
      required: true
    account:
      description:
        - Account that runs Setup. By default C(mailops_exchange_setup_user), or else the connection account.
      type: str
    password:
      description:
        - Password of O(account).
        - By default C(mailops_exchange_setup_password).
      type: str
    try_account:
      description:
        - Whether to test the account. Set it to V(false) if the domain has already rejected the account.
      type: bool
      default: true
    share_user:
      description:
        - Account that can read the share. By default C(mailops_exchange_share_user), or else the accounts that
          M(mailops.exchange.update_package) tries.
      type: str
    share_password:
      description:
        - Password of O(share_user).
        - By default C(mailops_exchange_share_password).
      type: str
    setup_method:
      description:
        - Whether a job or an operator runs Setup, as in C(preflight).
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
    upgrade_method:
      description:
        - Whether an operator or a job with the setup account upgrades the virtual servers.
        - By default C(mailops_exchange_upgrade_method).
      type: str
      choices:
        - operator
        - command
      default: operator
      version_added: 1.12.0
    directory:
      description:
        - For a cluster node, the facts of Active Directory. They show whether a virtual server needs an upgrade.
      type: dict
      version_added: 1.12.0
    connector_by_job:
      description:
        - Whether a job on the host runs the connector's Setup.
      type: bool
      default: false
  extends_documentation_fragment:
    - mailops.exchange.attributes
    - mailops.exchange.attributes.CHANGES
    - mailops.exchange.update.CATALOGUE
  author:
    - the mailops.exchange contributors (@mailops-exchange)

EXAMPLES: "# None: the module is internal."
