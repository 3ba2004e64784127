# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Returns a server to service that an earlier run has left out of service, and that this run will not update.
# pre_run.yml includes this file if a failed health check blocks the update, and cleanup.yml if the run has stopped
# before it got to the server.

- name: Return the server to service
  block:
    - name: Return the server to service
      ansible.builtin.import_tasks: interrupted_server.yml

  # No host may fail before the end: if all of them did, Ansible would leave out the remaining plays.
  rescue:
    - name: Record what went wrong
      ansible.builtin.set_fact:
        exchange_roll_state: "{{ exchange_roll_state | mailops.exchange.host_after('problem', exchange_roll_failure) }}"
