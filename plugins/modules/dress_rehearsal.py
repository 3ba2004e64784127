# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action dress_rehearsal, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
---
module: dress_rehearsal
short_description: "Internal: Rehearse an update on a model of the servers"
version_added: 1.0.0
description:
  - Starts the collection's lab (a simulator) with an estate (a description of the servers), and runs the whole update
    there with the same playbooks as on real servers. No traffic leaves the control node's loopback network.
  - Compares the model's plan with the plan for the real servers, and reports user downtime by server.
  - With O(faults) and O(mishaps), the run is repeated with injected faults, and the report shows the result of each
    run.
  - The C(mailops.exchange.dress_rehearsal) playbook performs the whole rehearsal. It requires Linux.
options:
  estate:
    description:
      - The estate file written by M(mailops.exchange.estate_file). The results are written next to it.
    type: path
    required: true
  plan:
    description:
      - The plan for the real servers, as returned by M(mailops.exchange.rolling_plan).
    type: dict
    default: {}
  schedule:
    description:
      - Estimated time of each part of the plan, as returned by M(mailops.exchange.rolling_plan). It is needed for the
        approval summary that ends the report in an AWX job.
    type: dict
    default: {}
  start_after:
    description:
      - Start of the maintenance window, for the approval summary. By default C(mailops_exchange_start_after).
    type: str
  stop_after:
    description:
      - End of the maintenance window, for the approval summary. By default C(mailops_exchange_stop_after).
    type: str
  rehearsed:
    description:
      - Whether the update requires a successful rehearsal, for the approval summary.
        By default C(mailops_exchange_rehearsed).
    type: bool
    default: false
    version_added: 1.1.0
  gates:
    description:
      - Results of the preflight checks on the real servers. The rehearsal treats failed checks as resolved, and lists
        them.
    type: list
    elements: dict
    default: []
  not_modelled:
    description:
      - Differences between the estate and the real servers, for the report.
    type: list
    elements: str
    default: []
  hooks:
    description:
      - Custom task files by hook, as in C(mailops_exchange_hooks). They run in check mode, and only if the system
        allows the rehearsal to isolate its network.
    type: dict
    default: {}
  faults:
    description:
      - File with faults that are injected together in an additional run.
    type: str
    default: ""
  mishaps:
    description:
      - Number of additional runs, each with a random injected fault.
    type: int
    default: 0
  seed:
    description:
      - Seed for the random faults. The same seed produces the same faults.
    type: int
    default: 1
extends_documentation_fragment:
  - mailops.exchange.attributes.CONTROL
seealso:
  - module: mailops.exchange.estate_file
author:
  - the mailops.exchange contributors (@mailops-exchange)
"""

EXAMPLES = r"""
---
- name: Rehearse the update, and repeat it ten times with a random fault
  mailops.exchange.dress_rehearsal:
    estate: rehearsal/estate.yml
    mishaps: 10
  run_once: true
  register: played
"""

RETURN = r"""
---
page:
  description: The HTML page of the run without faults. Empty in an AWX job that has no mounted folder for it.
  returned: success
  type: str
  sample: /home/exadmin/exchange/rehearsal/night/record.html
report:
  description:
    - Results of the rehearsal. They are also written to C(report.json) next to the estate file.
  returned: success
  type: dict
  contains:
    digest:
      description: Digest of the plan for the real servers, or null if there is none.
      type: str
      returned: always
    ended:
      description: When the rehearsal ended, in ISO 8601 and UTC.
      type: str
      returned: always
    outcome:
      description: Outcome of the run without faults, as in a change record, or null without a record.
      type: str
      returned: always
    same_plan:
      description: Whether the model's plan has the same digest.
      type: bool
      returned: always
    differences:
      description: Differences between the plans, in sentences.
      type: list
      elements: str
      returned: always
    closed_gates:
      description: The preflight checks that failed on the real servers, with C(id), C(host), C(observed) and C(remedy).
      type: list
      elements: dict
      returned: always
    not_modelled:
      description: Differences between the estate and the real servers.
      type: list
      elements: str
      returned: always
    seed:
      description: Seed for the random faults.
      type: int
      returned: always
    nights:
      description:
        - The runs, each with C(name), C(mishap) (the injected fault as text, or null for the run without faults),
          C(faults), C(outcome), C(not_back) (servers that are not in service at the end), C(without_mail) (servers
          whose users have no mail), C(problems), C(outages) and C(violations).
      type: list
      elements: dict
      returned: always
  sample:
    digest: 7b906b9db4fddbcdf39bfb42df21d0b0d7c5d21d1aa94c3d90af05b39b1b5f33
    ended: "2026-11-20T16:30:00.000Z"
    outcome: done
    same_plan: true
    differences: []
    closed_gates: []
    not_modelled: []
    seed: 1
    nights: []
well:
  description: Whether the run without faults succeeded, and all servers are back in service.
  returned: success
  type: bool
  sample: true
msg:
  description: A one-sentence summary of the result.
  returned: always
  type: str
  sample: "The last dress rehearsal of this plan was on 20 November 2026, 16:30 UTC: done."
"""
