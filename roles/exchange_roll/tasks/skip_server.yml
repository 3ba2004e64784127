# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Skips a server because of a failure elsewhere, a failed preflight check or the end of the maintenance window, or
# because that applies to another member of its pool. main.yml includes this in place of update_server.yml.

- name: Put the server back into service as it is
  ansible.builtin.include_role:
    name: "mailops.exchange.{{ exchange_roll_turn.role }}" # The role of its topology, such as exchange_dag
    tasks_from: put_back
    rolespec_validate: false
  when: exchange_roll_state.put_back # It is out of service, and must not stay so.

- name: Report why the server is skipped
  ansible.builtin.debug:
    msg: "{{ exchange_roll_state.reason }}"
