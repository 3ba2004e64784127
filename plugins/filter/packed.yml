---
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: packed
  short_description: "Internal: A plan as one string"
  version_added: 1.0.0
  author:
    - the mailops.exchange contributors (@mailops-exchange)
  description:
    - Converts a plan to a string for the option O(mailops.exchange.rolling_plan#module:approved_packed). An AWX
      workflow uses it to pass the approved plan from job to job.
  options:
    _input:
      description: RV(mailops.exchange.rolling_plan#module:plan).
      type: dict
      required: true

EXAMPLES: |
  - name: Pass the plan on
    ansible.builtin.set_stats:
      data:
        approved_plan_packed: "{{ exchange_roll_planned.plan | mailops.exchange.packed }}"

RETURN:
  _value:
    description: The string, which has only letters, digits and a few punctuation marks.
    type: str
