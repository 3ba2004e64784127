# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Restores mail service after an interrupted run, although this run has no plan: users must not wait until the cause is
# removed. plan.yml includes this file if the plan is refused, or if Active Directory or the DAGs cannot be read.

- name: Return a server to service that an interrupted run has left
  ansible.builtin.include_tasks: run/interrupted_server.yml
  when: inventory_hostname in exchange_roll_to_return

- name: Report that Active Directory or the DAGs cannot be read
  ansible.builtin.fail:
    msg: "{{ exchange_roll_failed_reads[0].msg }} {{ exchange_roll_failed_reads[0].remedy | default('') }}"
  when: exchange_roll_failed_reads | length > 0
  run_once: true
