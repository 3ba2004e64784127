# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Runs a task file at the end of a run: for this server, and by delegation for servers that run no more tasks.
# final_status.yml and run/incomplete.yml include this file.
# Parameters:
#   exchange_roll_part    the task file, such as run/end_read.yml
#   exchange_roll_others  those other servers. Empty unless the run has stopped inside a user's own play

- name: Run the task file for the other servers
  ansible.builtin.include_tasks: run/end_other.yml
  loop: "{{ exchange_roll_others }}"
  loop_control:
    loop_var: exchange_roll_other

- name: Run the task file for this server
  ansible.builtin.include_tasks: "{{ exchange_roll_part }}"
