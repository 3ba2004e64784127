# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  module: service_start
  short_description: "Internal: Start the services of Exchange 2003 or earlier that ran before an update"
  version_added: 1.7.0
  description: Only for the collection's own roles and playbooks.
  options:
    after_rescue:
      description: Start nothing, and remove the services that run from the saved list.
      type: bool
      default: false
      version_added: 1.8.0
  extends_documentation_fragment:
    - mailops.exchange.attributes
    - mailops.exchange.attributes.CHANGES
  author:
    - the mailops.exchange contributors (@mailops-exchange)

EXAMPLES: "# None: the module is internal."
