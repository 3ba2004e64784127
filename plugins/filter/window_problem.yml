---
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: window_problem
  short_description: "Internal: Why an update could not start in its maintenance window"
  version_added: 1.1.0
  author:
    - the mailops.exchange contributors (@mailops-exchange)
  description:
    - Reports a maintenance window that has ended, and confirmed backups that will be too old when it starts.
  positional: _input, start, stop, backup_age, stated_at
  options:
    _input:
      description: The confirmation from the command line or a survey, as in the variable C(stated).
      type: str
      required: true
    start:
      description: Start of the maintenance window. May be empty.
      type: str
      required: true
    stop:
      description: End of the maintenance window. May be empty.
      type: str
      required: true
    backup_age:
      description: Hours for which the confirmation of a backup is valid.
      type: float
      required: true
    stated_at:
      description: Time of the confirmation, in epoch seconds. By default now.
      type: float
      default: 0.0

EXAMPLES: |
  - name: Check the maintenance window
    ansible.builtin.assert:
      that: not stated | mailops.exchange.window_problem('2026-11-21 22:00+01:00', '', 24)

RETURN:
  _value:
    description: The problem and its remedy, or an empty string.
    type: str
