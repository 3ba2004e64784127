# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Removes the plan that a job of AWX has saved on the server for its rerun. run/clear.yml includes this file.

- name: Remove the approved plan that was left on the server
  mailops.exchange.approved_plan:
    state: absent
