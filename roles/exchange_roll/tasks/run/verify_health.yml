# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Checks the services, the backup and the databases of a server that has all its updates, and changes nothing.
# verify.yml includes this file, and gives the server its verdict from the problems that are recorded here.

- name: Check the services and the backup
  block:
    - name: Wait up to a minute for the Exchange services that were found stopped
      mailops.exchange.exchange_info:
        expect: "{{ exchange_roll_current.predicted.hosts[inventory_hostname] }}" # The state that the plan predicts
        timeout: 60
      when: exchange_roll_server.stopped_services | length > 0

    - name: Check whether a full backup is due
      ansible.builtin.import_tasks: ../backups.yml

  rescue:
    - name: Record what is wrong
      ansible.builtin.set_fact:
        exchange_roll_state: "{{ exchange_roll_state | mailops.exchange.host_after('problem', exchange_roll_failure) }}"

- name: Check whether services and databases have recovered since the update
  ansible.builtin.include_role:
    name: mailops.exchange.exchange_recovery
    tasks_from: recover_unhealthy
    rolespec_validate: false
  vars:
    exchange_roll_read_only: true
  when: exchange_roll_unhealthy_since_update and exchange_roll_state.problems | length == 0
