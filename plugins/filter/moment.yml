---
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: moment
  short_description: "Internal: Converts a date and time to epoch seconds"
  version_added: 1.0.0
  author:
    - the mailops.exchange contributors (@mailops-exchange)
  description:
    - Reads V(2026-11-22 04:00) as local time of the control node, V(2026-11-22 04:00+01:00) and V(2026-11-22T03:00Z)
      with their time zone. V(24:00) is 00:00 of the next day.
    - It fails for an invalid date or time.
  options:
    _input:
      description: The time.
      type: raw
      required: true

EXAMPLES: |
  - name: Show how long the maintenance window is still open
    ansible.builtin.debug:
      msg: "{{ (('2026-11-22 04:00' | mailops.exchange.moment - now().timestamp()) / 60) | int }} minutes are left."

RETURN:
  _value:
    description: The seconds.
    type: float
