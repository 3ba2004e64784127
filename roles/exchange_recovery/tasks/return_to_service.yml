# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Only an alias: users' playbooks may still include this file, as they did with earlier releases.

- name: Return a server to service that an interrupted run has left
  ansible.builtin.import_tasks: ../../exchange_roll/tasks/run/interrupted_server.yml
