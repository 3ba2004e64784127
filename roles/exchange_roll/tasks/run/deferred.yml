# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Does what a rerun has put off to finish the interrupted servers first: copying the packages, and the question at the
# terminal. main.yml includes this file, also to refuse a call without a plan.

# Packages are normally copied before the first wave. A rerun defers that, to finish interrupted servers first.
# A server whose wave comes before the deferred copy has to get its packages here.
- name: Stop if there is no plan, or copy the packages now if the rerun has put that off
  ansible.builtin.include_tasks: run/{{ 'late_copies' if exchange_roll_current.turns is defined else 'not_planned' }}.yml
  when: >-
    exchange_roll_current.turns is undefined
    or (exchange_roll_current.late_copies is defined
        and exchange_roll_turn.wave < exchange_roll_current.late_copies.wave)

- name: Ask at the terminal, now that a rerun has finished the servers that were out of service
  ansible.builtin.include_tasks: run/wave_question.yml
  when:
    - inventory_hostname in exchange_roll_run.awaiting_yes
    - not (exchange_roll_progress.failed_earlier or exchange_roll_state.failed_checks or exchange_roll_postponed)
