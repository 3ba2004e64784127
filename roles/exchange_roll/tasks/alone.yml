# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Another name of standalone.yml, which updates one server from a play of your own.

- name: Run standalone.yml
  ansible.builtin.import_tasks: standalone.yml
