# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  module: package_report
  short_description: "Internal: Say which update each file in a package folder is"
  version_added: 1.4.0
  description: Only for the collection's own roles and playbooks.
  options:
    sources:
      description:
        - Package folders and catalogue files on the control node, in the order in which a run reads them.
      type: list
      elements: str
      required: true
  extends_documentation_fragment:
    - mailops.exchange.attributes.CONTROL
  author:
    - the mailops.exchange contributors (@mailops-exchange)

EXAMPLES: "# None: the module is internal."
