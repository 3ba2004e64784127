# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# One round of the wait for running backups. Ansible has no while loop, so results.yml includes this file a fixed number
# of times. When the backups have ended, the remaining rounds are skipped.

- name: Wait, and repeat the preflight checks
  ansible.builtin.include_tasks: repeat.yml
  when: preflight_judged.wait is mapping # The latest preflight checks still ask to wait for a backup.
