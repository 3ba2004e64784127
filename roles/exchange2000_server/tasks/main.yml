# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# KB 328839 has the same procedure for single servers with Exchange 2000 and 2003.

- name: Stop agents, install, restart, check the version and start the agents, as with Exchange 2003
  ansible.builtin.import_role:
    name: mailops.exchange.exchange2003_server
    rolespec_validate: false
