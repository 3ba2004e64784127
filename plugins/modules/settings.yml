# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  module: settings
  short_description: "Internal: Validate the settings before a run starts"
  version_added: 1.0.0
  description: Only for the collection's own roles and playbooks.
  options:
    hosts:
      description:
        - Names of the hosts in the run.
      type: list
      elements: str
      required: true
    asked:
      description:
        - Names of other hosts that are only read. The module checks whether they have a password, and whether it belongs
          to their accounts.
      type: list
      elements: str
      default: []
    update:
      description:
        - Whether C(mailops_exchange_update) is required.
      type: bool
      default: true
    after_reading:
      description:
        - Whether the servers have been read since a first call has returned C(has_lost_settings). Only this second
          call refuses the run for that, and it checks nothing else.
      type: bool
      default: false
  extends_documentation_fragment:
    - mailops.exchange.attributes.CONTROL
  author:
    - the mailops.exchange contributors (@mailops-exchange)

EXAMPLES: "# None: the module is internal."
