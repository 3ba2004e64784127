# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Another name of pre_run.yml, which runs the tasks before the first update.

- name: Run pre_run.yml
  ansible.builtin.import_tasks: pre_run.yml
