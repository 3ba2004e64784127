# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Checks a server right after its update. update_server.yml imports this. run/check_again.yml has the later checks.

# If the update has damaged this server, it would damage the next server, too.
- name: Check that the server is as healthy as before its update
  mailops.exchange.server_check:
    # The baseline: from the check before the update (`look`), or else saved by an earlier run
    before: "{{ exchange_roll_health.look | default(exchange_roll_server.saved_health, true) }}"
    stop_on: "{{ exchange_roll_stop_on }}"
    remember: true
    services: "{{ exchange_roll_facts.exchange.services | default({}, true) }}"
    steps: "{{ exchange_roll_turn.steps }}"
    # The checks that stay pending after this one
    unchecked: "{{ exchange_roll_checks.after_health }}"
  when:
    # There is a baseline.
    - (exchange_roll_turn.install and not exchange_roll_tools_only) or exchange_roll_server.saved_health | length > 0
    - not exchange_roll_check_mode
