# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  module: update_tasks
  short_description: "Internal: Track an update that is installed by a task file"
  version_added: 1.1.0
  description: Only for the collection's own roles and playbooks.
  options:
    after:
      description:
        - C(next) of the previous call.
      type: dict
    restart:
      description:
        - Whether the tasks need a restart.
      type: bool
      default: true
    again:
      description:
        - Whether the tasks have to run again, after any restart that they need.
      type: bool
      default: false
    articles:
      description:
        - What the tasks have installed, as KB numbers, titles, or dictionaries with C(kb) and C(title).
      type: list
      elements: raw
      default: []
    problem:
      description:
        - Why the tasks have failed. The step then fails, and the host is not contacted.
      type: str
    details:
      description:
        - What only Windows Update reports, from C(windows_update_calls).
      type: dict
      default: {}
      version_added: 1.2.0
  extends_documentation_fragment:
    - mailops.exchange.attributes
    - mailops.exchange.attributes.CHANGES
    - mailops.exchange.update
    - mailops.exchange.update.CATALOGUE
    - mailops.exchange.step
  author:
    - the mailops.exchange contributors (@mailops-exchange)

EXAMPLES: "# None: the module is internal."
