# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Repeats the preflight checks after this run has returned a DAG member to service. The checks may have failed only
# because an interrupted run had left that member in maintenance mode.

- name: Read the server again
  ansible.builtin.import_tasks: look.yml

- name: Evaluate the preflight checks again
  ansible.builtin.import_tasks: results.yml
