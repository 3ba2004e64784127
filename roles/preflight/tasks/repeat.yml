# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# While backups are running: pauses once, and repeats the preflight checks. Everything is read again, because the plan
# needs the servers as they are after the wait.

- name: Wait for the backups
  ansible.builtin.import_role:
    name: mailops.exchange.exchange_roll
    tasks_from: run/pause
    rolespec_validate: false
  vars:
    exchange_roll_pause: "{{ preflight_judged.wait.pause }}"

- name: Read the server again
  ansible.builtin.import_tasks: look.yml

- name: Evaluate the preflight checks again
  ansible.builtin.import_tasks: evaluate.yml
