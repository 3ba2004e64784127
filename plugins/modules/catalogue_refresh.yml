# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  module: catalogue_refresh
  short_description: "Internal: Write a catalogue file from Microsoft's Security Update Guide"
  version_added: 1.4.0
  description: Only for the collection's own roles and playbooks.
  options:
    source:
      description:
        - Address of the service, below which C(cvrf/2027-Jan) is a month's document, or a folder with saved documents.
      type: str
      required: true
    dest:
      description:
        - The catalogue file on the control node.
      type: str
      required: true
  extends_documentation_fragment:
    - mailops.exchange.attributes.CONTROL
  author:
    - the mailops.exchange contributors (@mailops-exchange)

EXAMPLES: "# None: the module is internal."
