# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# For an interrupted server that a run holds, or has stopped before getting to. No host may fail before the last play.

- name: Return the server to service
  block:
    - name: Return the server to service
      ansible.builtin.import_tasks: interrupted_server.yml

  rescue:
    - name: Record what went wrong
      ansible.builtin.set_fact:
        exchange_roll_state: "{{ exchange_roll_state | mailops.exchange.host_after('problem', exchange_roll_failure) }}"
