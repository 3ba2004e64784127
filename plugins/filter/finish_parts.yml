---
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: finish_parts
  short_description: "Internal: The task files for the failback in a cluster or DAG"
  version_added: 1.0.0
  author:
    - the mailops.exchange contributors (@mailops-exchange)
  deprecated:
    removed_in: 2.0.0
    why: The roles have their procedure in their own tasks.
    alternative: Import the task file C(failback) of the role P(mailops.exchange.exchange_roll#role).
  description:
    - Returns the final steps in their order, each with the task file of the role P(mailops.exchange.exchange_roll#role)
      that runs it.
  positional: _input, host, own
  options:
    _input:
      description: The steps, as C(finish) of the plan.
      type: list
      elements: dict
      required: true
    host:
      description: The server that runs them. The other DAG members remove their own state files.
      type: str
      required: true
    own:
      description: Custom task files by step name.
      type: dict
      required: true

EXAMPLES: |
  - name: Finish the cluster
    ansible.builtin.include_tasks: "{{ part.file }}"
    loop: "{{ exchange_roll_failback_steps | mailops.exchange.finish_parts(inventory_hostname, exchange_roll_step_tasks) }}"
    loop_control:
      loop_var: part

RETURN:
  _value:
    description: C(file), C(steps) and C(label) of each part.
    type: list
    elements: dict
