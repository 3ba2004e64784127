# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The middle part of a front-end's turn, when it is out of its load-balanced set. Every host includes every part: Ansible
# orders the files of a looped include by the first host that names them, so a part that it skipped would come last.

- name: Update the front-end
  ansible.builtin.include_tasks: update_part.yml
  loop: "{{ (exchange_roll_part | default(exchange_roll_parts | first)).middle }}"
  loop_control:
    loop_var: exchange_roll_middle
    label: "{{ exchange_roll_middle.label }}"
