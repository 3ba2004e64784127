# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Updates an Exchange 2000 front-end, before any back-end. The tasks are those of Exchange 2003, but the plan updates
# one member of a load balancer's pool at a time, so that the other members stay in service (KB 328839).

- name: Take the front-end out of its pool, update it like a single server, and put it back
  ansible.builtin.import_role:
    name: mailops.exchange.exchange2003_frontend
    rolespec_validate: false
