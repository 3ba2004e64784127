# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Checks at the end of a run that the virtual servers of an Exchange 5.5 cluster are online.
# cleanup.yml includes this file.
# Ansible loads the module even of a skipped task. A separate file spares other runs the code for old Exchange versions.

- name: Check that Exchange is still online in its cluster
  mailops.exchange.cluster_info:
    expect:
      group: "{{ item }}"
      state: online
    settle: "{{ exchange_roll_group_timeout }}"
  loop: "{{ exchange_roll_due_at_end.online_groups }}"
