# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Run this part, if the front-end has steps in it
  ansible.builtin.include_tasks: "{{ exchange_roll_middle.file }}"
  vars:
    exchange_roll_steps: "{{ exchange_roll_middle.of[inventory_hostname] }}"
    exchange_roll_hook: "{{ exchange_roll_middle.hook }}"
    exchange_roll_calls_only: "{{ exchange_roll_middle.call is defined }}"
  when: inventory_hostname in exchange_roll_middle.of
