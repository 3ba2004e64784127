---
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: unreachable_task
  short_description: "Internal: Why a custom task of a host was unreachable"
  version_added: 1.1.0
  author:
    - the mailops.exchange contributors (@mailops-exchange)
  description:
    - It only knows tasks whose C(ignore_unreachable) uses this filter, and needs the callback
      P(mailops.exchange.change_record#callback). The next failure of the host resets it.
  options:
    _input:
      description: Name of the host.
      type: str
      required: true

EXAMPLES: |
  - name: Fail if a custom task was unreachable
    ansible.builtin.fail:
      msg: "{{ inventory_hostname | mailops.exchange.unreachable_task }}"
    when: inventory_hostname | mailops.exchange.unreachable_task is ansible.builtin.truthy

RETURN:
  _value:
    description: The reason, an empty string if no task was unreachable, or null without the callback.
    type: str
