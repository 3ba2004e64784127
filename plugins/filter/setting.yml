---
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: setting
  short_description: "Internal: Value of a setting of this collection"
  version_added: 1.0.0
  author:
    - the mailops.exchange contributors (@mailops-exchange)
  description:
    - Returns the value of a variable C(mailops_exchange_*) in its type. Text is converted to a number, a list or a
      mapping if necessary, because surveys return text.
    - A blank value counts as not set. Then it returns the default from the argument specs of the role
      C(mailops.exchange.exchange_roll), an empty list or mapping if the type is one, or else V(none).
    - It fails for an invalid value, with a message that names the variable.
  positional: _input, name
  options:
    _input:
      description: The value of the variable. Use C(default(none\)) for a variable that may not be defined.
      type: raw
      required: true
    name:
      description: Name of the setting, without C(mailops_exchange_).
      type: str
      required: true

EXAMPLES: |
  - name: Show where the cluster groups end up
    ansible.builtin.debug:
      msg: "{{ mailops_exchange_home | default(none) | mailops.exchange.setting('home') }}"

RETURN:
  _value:
    description: The value to use.
    type: raw
