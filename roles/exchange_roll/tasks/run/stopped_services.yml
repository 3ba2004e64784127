# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Reports services, and does not start them, because somebody may have stopped them on purpose.
# cleanup.yml includes this file.

- name: Report the services that have stopped since the health check
  ansible.builtin.debug:
    msg: "{{ exchange_roll_due_at_end.stopped_services }}"
  vars:
    follow_up_task: true # The change record lists this message as a follow-up task.
