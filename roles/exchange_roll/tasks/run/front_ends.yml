# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Back-ends may only get the update if the front-ends have it, and the directory does not show hotfixes. For a front-end
# that cannot be read, only the directory and the operator's settings count.
- name: Read the front-ends that --limit leaves out
  mailops.exchange.exchange_info:
    updates: "{{ exchange_roll_updates }}"
    verify: "{{ exchange_roll_verify_package }}"
    reach_timeout: "{{ exchange_roll_elsewhere_timeout }}"
  delegate_to: "{{ item }}"
  loop: "{{ exchange_roll_outside.wanted }}" # Front-ends according to the inventory or Active Directory
  register: exchange_roll_elsewhere
  run_once: true
  ignore_errors: true # The plan refuses what it cannot prove without them.
  ignore_unreachable: true
