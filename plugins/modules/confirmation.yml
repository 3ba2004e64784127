# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  module: confirmation
  short_description: "Internal: Store the confirmation of a preflight check, from the command line"
  version_added: 1.4.0
  description: Only for the collection's own roles and playbooks.
  extends_documentation_fragment:
    - mailops.exchange.attributes.CONTROL
    - mailops.exchange.update.CATALOGUE
  author:
    - the mailops.exchange contributors (@mailops-exchange)

EXAMPLES: "# None: the module is internal."
