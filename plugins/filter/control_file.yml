---
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: control_file
  short_description: "Internal: Full path of a control node file specified in a setting"
  version_added: 1.0.0
  author:
    - the mailops.exchange contributors (@mailops-exchange)
  description:
    - A relative path is looked up next to the inventory, then in the folder in which C(ansible-playbook) was started.
      C(~) and environment variables are expanded.
    - It fails if there is no such file. The message names the setting and both folders.
  positional: _input, setting
  options:
    _input:
      description: The path as in the setting.
      type: str
      required: true
    setting:
      description: Name of the setting, for the message.
      type: str
      required: true

EXAMPLES: |
  - name: Run custom tasks
    ansible.builtin.include_tasks: "{{ 'hooks/mail_test.yml' | mailops.exchange.control_file('mailops_exchange_hooks') }}"

RETURN:
  _value:
    description: The full path.
    type: str
