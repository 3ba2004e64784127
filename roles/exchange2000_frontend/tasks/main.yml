# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Front-ends with Exchange 2000 come before all back-ends, too. The plan gives each member of a pool a wave of its own,
# so that the others stay in service (KB 328839).

- name: Take the front-end out of its pool, update it like a single server, and put it back
  ansible.builtin.import_role:
    name: mailops.exchange.exchange2003_frontend
    rolespec_validate: false
