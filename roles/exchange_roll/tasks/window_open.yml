# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Fails before the maintenance window. The wait for it proves nothing: a clock can be set back at any time, and a user's
# playbook may lack the wait. start.yml and before_server.yml import this.

- name: Check that the maintenance window has begun
  ansible.builtin.fail:
    msg: >-
      The maintenance window begins at {{ exchange_roll_run.start_after }}, and by the control node's clock that is still
      to come. Check that clock, and rerun. To update now, add -e mailops_exchange_start_after=""
  when: exchange_roll_wait | int > 0
