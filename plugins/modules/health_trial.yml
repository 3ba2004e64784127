# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  module: health_trial
  short_description: "Internal: Try whether the health checks of a server can be read"
  version_added: 3.0.0
  description: Only for the collection's own roles and playbooks.
  options:
    servers:
      description:
        - Servers to use for remote PowerShell. The server being checked is tried last.
      type: list
      elements: str
      required: false
      default: []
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
    databases_failure:
      description:
        - With V(continue), the check C(databases) does not count.
        - By default C(mailops_exchange_databases_failure).
      type: str
      choices:
        - stop
        - continue
      default: stop
    copies_failure:
      description:
        - With V(continue), the check C(copies) does not count.
        - By default C(mailops_exchange_copies_failure).
      type: str
      choices:
        - stop
        - continue
      default: stop
    components_failure:
      description:
        - With V(continue), the check C(components) does not count.
        - By default C(mailops_exchange_components_failure).
      type: str
      choices:
        - stop
        - continue
      default: stop
    health_failure:
      description:
        - With V(continue), the check C(health) does not count.
        - By default C(mailops_exchange_health_failure).
      type: str
      choices:
        - stop
        - continue
      default: continue
    events_failure:
      description:
        - With V(continue), the check C(events) does not count.
        - By default C(mailops_exchange_events_failure).
      type: str
      choices:
        - stop
        - continue
      default: continue
    updates:
      description:
        - Keys of the updates to install, in order.
      type: list
      elements: str
      required: true
    found:
      description:
        - C(found) of C(host_info) of the host. It shows what is still to be installed.
      type: dict
      required: true
  extends_documentation_fragment:
    - mailops.exchange.attributes
    - mailops.exchange.attributes.READS
    - mailops.exchange.shell
    - mailops.exchange.update.CATALOGUE
  author:
    - the mailops.exchange contributors (@mailops-exchange)

EXAMPLES: "# None: the module is internal."
