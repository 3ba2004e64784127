# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Some updates are task files instead of packages, such as windows-updates. While a server's facts are read, this runs
# the `check` file of each, which changes nothing and says whether the server needs the update.

- name: Find out whether the server needs the updates that are task files
  ansible.builtin.include_tasks: check_one.yml
  loop: "{{ update_tasks_with_check | rejectattr('value.saved', 'in', update_tasks_reusable) | map(attribute='key') }}"
  vars:
    update_tasks_with_check: "{{ exchange_roll_facts.update_tasks | dict2items | selectattr('value.check') }}"
    # Normally every check runs. While an interrupted run has left a server in maintenance mode, a slow check would
    # prolong the outage, so two kinds of `saved` answers from an earlier run are reused:
    # `maintained` (this server is in maintenance mode) and `recent`.
    update_tasks_reusable: "{{ ['maintained', 'recent'] if exchange_roll_interrupted else [] }}"
  loop_control:
    loop_var: update_tasks_key
