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
  - Starts the lab of this collection with an estate, and runs the whole update on it, with the same playbooks as on
    real servers. Nothing leaves the loopback network of the control node.
  - Compares the model's plan with that of the real servers, and reports whose users had no mail, and for how long.
  - With O(faults) and O(mishaps) the run is repeated with problems, and the report has the result of each run.
  - The playbook C(mailops.exchange.dress_rehearsal) does all of it. It needs Linux.
options:
  estate:
    description:
      - The file, as M(mailops.exchange.estate_file) writes it. The results are written next to it.
    type: path
    required: true
  plan:
    description:
      - The plan of the real servers, as M(mailops.exchange.rolling_plan) returns it.
    type: dict
    default: {}
  schedule:
    description:
      - Expected time of each part of the plan, as M(mailops.exchange.rolling_plan) returns it. In a job of AWX the
        report ends with a summary for the approval, which needs it.
    type: dict
    default: {}
  start_after:
    description:
      - Beginning of the maintenance window, for this summary. By default C(mailops_exchange_start_after).
    type: str
  stop_after:
    description:
      - Its end. By default C(mailops_exchange_stop_after).
    type: str
  rehearsed:
    description:
      - Whether the update requires a successful rehearsal, for this summary. By default C(mailops_exchange_rehearsed).
    type: bool
    default: false
    version_added: 1.1.0
  gates:
    description:
      - Results of the gates on the real servers. The rehearsal treats closed ones as resolved, and lists them.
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
      - Custom task files by place, as in the setting C(mailops_exchange_hooks). They run in check mode, and only if the
        system lets the rehearsal close its network.
    type: dict
    default: {}
  faults:
    description:
      - File with faults that strike together in an additional run.
    type: str
    default: ""
  mishaps:
    description:
      - Number of additional runs, each with a random mishap.
    type: int
    default: 0
  seed:
    description:
      - Seed for the random mishaps. The same number gives the same mishaps.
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
- name: Rehearse the update, and ten more times with a mishap
  mailops.exchange.dress_rehearsal:
    estate: rehearsal/estate.yml
    mishaps: 10
  run_once: true
  register: played
"""

RETURN = r"""
---
page:
  description: Page of the run without problems; empty in a job of AWX without a mounted folder for it.
  returned: success
  type: str
  sample: /home/exadmin/exchange/rehearsal/night/record.html
report:
  description:
    - Results of the rehearsal. C(report.json) next to the estate has them, too.
  returned: success
  type: dict
  contains:
    digest:
      description: Digest of the plan of the real servers; null if there is none.
      type: str
      returned: always
    ended:
      description: When the rehearsal ended, in ISO 8601 and UTC.
      type: str
      returned: always
    outcome:
      description: Outcome of the run without problems, as in a change record; null without a record.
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
      description: The gates that are closed on the real servers, with C(id), C(host), C(observed) and C(remedy).
      type: list
      elements: dict
      returned: always
    not_modelled:
      description: Differences between the estate and the real servers.
      type: list
      elements: str
      returned: always
    seed:
      description: Seed for the random mishaps.
      type: int
      returned: always
    nights:
      description:
        - Each run with C(name), C(mishap) in words (null for the run without problems), C(faults), C(outcome),
          C(not_back) (servers that are not in service at the end), C(without_mail) (those whose users have no mail),
          C(problems), C(outages) and C(violations).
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
  description: Whether the run without problems succeeded, and all servers are in service again.
  returned: success
  type: bool
  sample: true
msg:
  description: The result, in a sentence.
  returned: always
  type: str
  sample: "The last dress rehearsal of this plan was on 20 November 2026, 16:30 UTC: done."
"""
