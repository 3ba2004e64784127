# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  module: windows_update_calls
  short_description: "Internal: Choose the calls of Windows Update, and evaluate their results"
  version_added: 1.2.0
  description: Only for the collection's own roles and playbooks.
  options:
    goal:
      description:
        - What the calls are for.
      type: str
      choices: [searched, downloaded, installed]
      required: true
    articles:
      description:
        - The updates of the plan, which the first call downloads or installs.
      type: list
      elements: dict
      default: []
    calls:
      description:
        - C(calls) of the previous task.
      type: dict
    result:
      description:
        - The result of C(ansible.windows.win_updates).
      type: dict
    timed_out:
      description:
        - Whether that call has exceeded O(timeout).
      type: bool
      default: false
    timeout:
      description:
        - Seconds for each call, and for an installation that Windows continues after a failed one.
        - By default C(mailops_exchange_install_timeout). Without that setting, an installation gets four hours.
      type: int
      default: 7200
    repeat:
      description:
        - Whether a call that has failed is repeated, for 15 minutes.
      type: bool
      default: true
      version_added: 1.3.0
    categories:
      description:
        - The categories to install.
        - By default C(mailops_exchange_windows_categories).
      type: list
      elements: str
      default: [CriticalUpdates, SecurityUpdates, UpdateRollups]
    accept:
      description:
        - The only updates to install, as KB numbers, titles or regular expressions.
        - By default C(mailops_exchange_windows_accept).
      type: list
      elements: str
      default: []
    reject:
      description:
        - The updates to leave out, in the same forms.
        - By default C(mailops_exchange_windows_reject).
      type: list
      elements: str
      default: []
  extends_documentation_fragment:
    - mailops.exchange.attributes
    - mailops.exchange.attributes.READS
  author:
    - the mailops.exchange contributors (@mailops-exchange)

EXAMPLES: "# None: the module is internal."
