# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The time is read before each part, because a copy can outlast the maintenance window. After its end, a server is only
# prepared if its interrupted update has to be finished, and Active Directory is never prepared.

- name: Run this preparation, unless the maintenance window has ended
  ansible.builtin.include_tasks: "{{ 'too_late.yml' if exchange_roll_too_late else exchange_roll_part.file }}"
  vars:
    exchange_roll_too_late: >-
      {{ exchange_roll_window_closed if exchange_roll_part.word == 'prepare_directory' else exchange_roll_closed_for_it }}
