# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  module: setup_confirmation
  short_description: "Internal: Wait until the operator has confirmed a Setup that has left no proof"
  version_added: 2.0.0
  description: Only for the collection's own roles and playbooks.
  options:
    only_service_pack:
      description: Ask only for the service pack, because a hotfix follows.
      type: bool
      default: false
    timeout:
      description:
        - Seconds to wait for the operator.
        - By default C(mailops_exchange_install_timeout).
      type: int
      default: 7200
  extends_documentation_fragment:
    - mailops.exchange.attributes
    - mailops.exchange.attributes.CHANGES
    - mailops.exchange.call
    - mailops.exchange.update.CATALOGUE
  author:
    - the mailops.exchange contributors (@mailops-exchange)

EXAMPLES: "# None: the module is internal."
