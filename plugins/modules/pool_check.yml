# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  module: pool_check
  short_description: "Internal: Check that clients can reach a server before it joins its load balancer's pool"
  version_added: 1.5.0
  description: Only for the collection's own roles and playbooks.
  options:
    members:
      description:
        - The other members of the pool, each with its state in the pool, or with null if that was not read.
      type: dict
      default: {}
    refuse:
      description:
        - Whether the task fails if the server has to stay out. Otherwise it only returns that as C(kept_out).
      type: bool
      default: true
    in_service:
      description:
        - Whether the server already gets clients, in a pool or without one. Then its failing pages are only reported.
      type: bool
      default: false
      version_added: 1.6.0
    updates:
      description:
        - The updates of a run that has stopped in a pool of Exchange 2003. With them, the task only withdraws their calls for an
          operator, and returns as C(member) what their installers have changed.
      type: list
      elements: str
      version_added: 1.9.0
    web_port:
      description:
        - TLS port for client connections. With V(0), client access is not tested.
        - By default C(mailops_exchange_web_port).
      type: int
      default: 443
    web_failure:
      description:
        - With V(continue), the check C(web) does not count.
        - By default C(mailops_exchange_web_failure).
      type: str
      choices:
        - stop
        - continue
      default: stop
  extends_documentation_fragment:
    - mailops.exchange.attributes
    - mailops.exchange.attributes.READS
    - mailops.exchange.update.CATALOGUE
  author:
    - the mailops.exchange contributors (@mailops-exchange)

EXAMPLES: "# None: the module is internal."
