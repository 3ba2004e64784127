# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Another name of failback.yml, which moves databases or cluster groups back to their preferred servers.

- name: Run failback.yml
  ansible.builtin.import_tasks: failback.yml
