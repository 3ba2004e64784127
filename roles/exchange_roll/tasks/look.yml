# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Another name of facts.yml, which reads a server.

- name: Run facts.yml
  ansible.builtin.import_tasks: facts.yml
