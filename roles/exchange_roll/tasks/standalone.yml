# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# For your own playbook, if it calls the role of a topology. Here the host fails at once, and not at the end of the run.

- name: Stop if the server is not next in the plan
  ansible.builtin.fail:
    msg: >-
      {{ inventory_hostname }} is skipped, because {{ exchange_roll_progress.broken | unique | join(', ') }} is not prepared or
      has to be updated first. Import the task file prepare of mailops.exchange.exchange_roll for all servers, and update them in the
      order of the plan's waves: see "A playbook of your own" in docs/own-playbooks.md.
  when: exchange_roll_current.turns[inventory_hostname] is defined and exchange_roll_progress.broken | length > 0

- name: Update the server
  ansible.builtin.import_tasks: main.yml

- name: Stop the run with the reason
  ansible.builtin.fail:
    msg: "{{ exchange_roll_stopped }}"
  when: exchange_roll_turn_failed is defined
