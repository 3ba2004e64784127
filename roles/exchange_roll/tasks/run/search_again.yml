# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Asks Windows Update at the end of a run. A rerun beside a server in maintenance mode has not searched before its plan.
# And an offer has no build, so only another search shows whether the installed update has contained it.
# cleanup.yml includes this file.

- name: Ask Windows Update whether the newest update of Exchange is still missing
  ansible.builtin.include_role:
    name: mailops.exchange.update_tasks
    tasks_from: exchange_search
    rolespec_validate: false
  vars:
    update_tasks_seconds: 1800
    update_tasks_after_updates: true
    exchange_roll_offers: "{{ exchange_roll_facts.update_tasks['windows-updates'].answer.left_out | default([]) }}"
  when:
    - exchange_roll_asks_windows_update or 'exchange' in exchange_roll_offers | map(attribute='reason')
    - exchange_roll_begun_by_start_run and not exchange_roll_check_mode
    - "'reinstall' not in exchange_roll_facts"
