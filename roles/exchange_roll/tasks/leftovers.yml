# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The preflight checks and the plan have ignored all of this.

- name: Delete obsolete state files, ended jobs and their scheduled tasks
  mailops.exchange.stale_state:
    jobs: "{{ exchange_roll_found.leftovers.jobs }}"

- name: Resume the automatic failback of a DAG whose update was given up weeks ago
  mailops.exchange.dag_hold:
    state: released
    dag: "{{ exchange_roll_found.leftovers.dag }}"
  module_defaults:
    mailops.exchange.dag_hold: "{{ exchange_roll_shell }}"
  when: exchange_roll_found.leftovers.dag | length > 0
