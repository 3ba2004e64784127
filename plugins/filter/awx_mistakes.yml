---
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: awx_mistakes
  short_description: "Internal: Finds the mistakes in the variables of the role awx_setup"
  version_added: 1.2.0
  author:
    - the mailops.exchange contributors (@mailops-exchange)
  description:
    - Compares the form of each value, and the keys of a mapping, with the role's argument specs.
  options:
    _input:
      description: The values, by the names of the variables.
      type: dict
      required: true

EXAMPLES: |
  - name: Show the result for the credentials
    ansible.builtin.debug:
      msg: "{{ {'awx_setup_credentials': awx_setup_credentials} | mailops.exchange.awx_mistakes }}"

RETURN:
  _value:
    description: A sentence for each mistake.
    type: list
    elements: str
