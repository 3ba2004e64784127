# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# One round of the wait for running backups. results.yml includes all possible rounds at once, so each one checks
# whether the preflight checks still ask for a wait.

- name: Wait, and repeat the preflight checks
  ansible.builtin.include_tasks: repeat.yml
  when: preflight_judged.wait is mapping
