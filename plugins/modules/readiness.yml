# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  module: readiness
  short_description: "Internal: Tell whether the update can run in its maintenance window"
  version_added: 1.4.0
  description: Only for the collection's own roles and playbooks.
  options:
    updates:
      description:
        - Catalogue keys of the updates, in order.
      type: list
      elements: str
      required: true
    hosts:
      description:
        - The facts of each Exchange server, by name, as for C(preflight).
      type: dict
      required: true
    judged:
      description:
        - The result of C(preflight).
      type: dict
      required: true
    planned:
      description:
        - The result of C(rolling_plan), also if it has failed or was skipped.
      type: dict
      required: true
    excluded:
      description:
        - The results of C(run_lock) for the servers that a limit excludes.
      type: list
      elements: dict
      default: []
      version_added: 1.6.0
    mail:
      description:
        - The result of C(mail_test) for each server, by name. A server that cannot be tested gets a follow-up task,
          and is still ready, unless it rejects the address that the site has named.
      type: dict
      default: {}
      version_added: 1.14.0
    statements:
      description:
        - Signed confirmations, as for C(preflight).
      type: raw
      default: []
    overrides:
      description:
        - Overridden checks, as for C(preflight).
      type: raw
      default: []
  extends_documentation_fragment:
    - mailops.exchange.attributes.CONTROL
    - mailops.exchange.update.CATALOGUE
  author:
    - the mailops.exchange contributors (@mailops-exchange)

EXAMPLES: "# None: the module is internal."
