# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Replaces a preparation after the end of the maintenance window. The end of the run lists what is left.

- name: Record that Active Directory stays unprepared
  ansible.builtin.set_fact:
    exchange_roll_directory_left: true
  delegate_to: localhost
  delegate_facts: true
  when: exchange_roll_word == 'prepare_directory'
