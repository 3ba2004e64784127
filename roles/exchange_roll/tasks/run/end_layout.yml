# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Removes a DAG member's state file, which says where the databases were active before the update. The failback removes
# that file from one member only. cleanup.yml and run/early_end.yml run this file at the end of a run.
# Parameters: exchange_roll_subject (the member: this server, or one to which run/end_other.yml delegates).

- name: Remove the state file with the original database layout, if the DAG is finished
  mailops.exchange.dag_hold:
    state: released
    dag: "{{ item.object }}"
    step: "{{ item }}"
  loop: "{{ exchange_roll_due_at_end.dag_files }}" # The planned step. Empty while the DAG is unfinished.
  loop_control:
    label: "{{ item.object }}"
