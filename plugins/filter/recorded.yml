---
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
DOCUMENTATION:
  name: recorded
  short_description: "Internal: Starts recording the servers' responses"
  version_added: 1.0.0
  author:
    - the mailops.exchange contributors (@mailops-exchange)
  description:
    - From the play whose C(hosts) pass through this filter, every read request of this collection is recorded with its
      response, until M(mailops.exchange.capture) writes them to a file without names and secrets.
    - Until then they are kept in an anonymous temporary file, which is deleted when the run ends.
  options:
    _input:
      description: The hosts of the play.
      type: raw
      required: true
    path:
      description: The file that will be written. If it is empty, nothing is recorded.
      type: str
      required: true

EXAMPLES: |
  - name: Check that the inventory has Exchange servers
    hosts: "{{ 'localhost' | mailops.exchange.recorded('exchange.capture') }}"

RETURN:
  _value:
    description: The same hosts.
    type: raw
