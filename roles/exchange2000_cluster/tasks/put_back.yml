# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# After a failed update: returns the node to the cluster, and brings its virtual servers online.

- name: Restore the services and groups that this server's update has stopped
  ansible.builtin.import_role:
    name: mailops.exchange.cluster_node
    tasks_from: put_back
    rolespec_validate: false
