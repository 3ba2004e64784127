# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Runs one task file of the end of a run for this server. final_status.yml and run/incomplete.yml include this file.
# Parameters:
#   exchange_roll_part    the task file, such as run/end_read.yml
#   exchange_roll_others  further servers to run it for. Empty, unless this one ends the run for all (run/early_end.yml)

- name: Run the task file for the other servers
  ansible.builtin.include_tasks: run/end_other.yml
  loop: "{{ exchange_roll_others }}"
  loop_control:
    loop_var: exchange_roll_other

- name: Run the task file for this server
  ansible.builtin.include_tasks: "{{ exchange_roll_part }}"
