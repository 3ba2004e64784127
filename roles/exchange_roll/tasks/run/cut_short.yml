# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Fails the playbook if a custom task has ended one of its plays with `meta: end_play`, which would give exit code 0.
# Playbooks such as plan, verify and maintenance import this file at their end.

- name: Fail if a custom task has ended a play
  ansible.builtin.fail:
    msg: "{{ exchange_roll_due_at_end.cut_short }}" # Names those custom tasks. Empty if there are none.
  when: exchange_roll_due_at_end.cut_short | length > 0
  run_once: true
