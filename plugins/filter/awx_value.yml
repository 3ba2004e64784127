---
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: awx_value
  short_description: "Internal: Converts a variable of the role awx_setup to the form that AWX takes"
  version_added: 1.2.0
  author:
    - the mailops.exchange contributors (@mailops-exchange)
  description:
    - A text becomes a list of names, and a list of updates a text with commas. The value must be valid.
  positional: _input, name
  options:
    _input:
      description: The value.
      type: raw
      required: true
    name:
      description: The name of the variable.
      type: str
      required: true

EXAMPLES: |
  - name: Show the result for the credentials
    ansible.builtin.debug:
      msg: "{{ awx_setup_credentials | mailops.exchange.awx_value('awx_setup_credentials') }}"

RETURN:
  _value:
    description: The converted value.
    type: raw
