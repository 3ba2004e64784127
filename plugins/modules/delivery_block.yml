# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  module: delivery_block
  short_description: "Internal: Block a DAG member that cannot deliver mail for activation, or end that block"
  version_added: 3.0.0
  description: Only for the collection's own roles and playbooks.
  options:
    state:
      description:
        - V(blocked) blocks the member, if other members can serve its databases.
        - V(testing) unblocks it, and chooses one database for its mail test.
        - V(released) unblocks it, and chooses the other databases that it has lost.
      type: str
      choices:
        - blocked
        - testing
        - released
      required: true
    avoid:
      description: The members that get no database.
      type: list
      elements: str
      default: []
    waiting:
      description: A member that is blocked only for its own update, and may get databases.
      type: str
    servers:
      description: Servers to use for remote PowerShell.
      type: list
      elements: str
      required: false
      default: []
  extends_documentation_fragment:
    - mailops.exchange.attributes
    - mailops.exchange.attributes.CHANGES
    - mailops.exchange.shell
  author:
    - the mailops.exchange contributors (@mailops-exchange)

EXAMPLES: "# None: the module is internal."
