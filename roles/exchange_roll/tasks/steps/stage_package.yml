# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Copy the packages to the server
  mailops.exchange.update_package:
    update: "{{ item.object }}"
    verify: "{{ exchange_roll_verify_package }}"
    step: "{{ item }}"
  loop: "{{ exchange_roll_steps }}"
  loop_control:
    label: "{{ item.object }}"
  when: not exchange_roll_postponed # The maintenance window may end between two packages.
