---
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: prepare_parts
  short_description: "Internal: The task files that prepare the servers of a run"
  version_added: 1.0.0
  author:
    - the mailops.exchange contributors (@mailops-exchange)
  deprecated:
    removed_in: 2.0.0
    why: The roles have their procedure in their own tasks.
    alternative: Import the task file C(prepare) of the role P(mailops.exchange.exchange_roll#role).
  description:
    - Returns the preparations of the plan in their order, each with the task file of the role
      P(mailops.exchange.exchange_roll#role) that runs it. All servers run them in parallel.
  positional: _input, own, pages
  options:
    _input:
      description: The plan, as RV(mailops.exchange.rolling_plan#module:plan).
      type: dict
      required: true
    own:
      description: Custom task files by step name.
      type: dict
      required: true
    pages:
      description: Whether custom tasks page the operator when one is needed.
      type: bool
      required: true

EXAMPLES: |
  - name: Prepare the server
    ansible.builtin.include_tasks: "{{ part.file }}"
    loop: "{{ exchange_roll_current | mailops.exchange.prepare_parts(exchange_roll_step_tasks, exchange_roll_pages) }}"
    loop_control:
      loop_var: part

RETURN:
  _value:
    description: C(file), C(word) of the steps and C(label) of each part.
    type: list
    elements: dict
