# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Runs the `check` file of one update (update_tasks_key), and adds its answer to the facts of the server. The file
# answers by setting the facts that the first task clears, above all update_tasks_needed.

- name: Clear the result of the previous update's check
  ansible.builtin.set_fact:
    update_tasks_needed: ""
    update_tasks_articles: []
    update_tasks_problem: ""
    update_tasks_details: {}

- name: Run the check of the update
  block:
    - name: Run the check of the update
      ansible.builtin.include_tasks:
        file: ../../exchange_roll/tasks/run/custom_tasks.yml
        apply:
          check_mode: false # A plan needs the answer, too.
      vars:
        exchange_roll_place: check of the update {{ update_tasks_key }} # Names these tasks in the output
        exchange_roll_files: ["{{ exchange_roll_facts.update_tasks[update_tasks_key].check }}"]

  rescue:
    - name: Record why the check has failed, for the preflight checks and the plan
      ansible.builtin.set_fact:
        update_tasks_problem: "{{ update_tasks_failure }}"

- name: Add the result to the facts of the server # noqa: var-naming[no-role-prefix]
  ansible.builtin.set_fact:
    exchange_roll_facts: &exchange_roll_facts >-
      {{ exchange_roll_facts | combine({'update_tasks': {update_tasks_key: update_tasks_found}}, recursive=true) }}
    exchange_roll_found: *exchange_roll_facts # The same facts, under the name that custom tasks use
  vars:
    # A failed check must not stop a run that has to end a server's maintenance mode. If an earlier run has saved an
    # answer, that answer stays valid, and the error is only noted as `not_checked`.
    update_tasks_keeps_saved_answer: >-
      {{ (update_tasks_problem
          and exchange_roll_facts.update_tasks[update_tasks_key].saved
          and exchange_roll_interrupted) is ansible.builtin.truthy }}
    update_tasks_found: >-
      {{ {'not_checked': update_tasks_problem}
         if update_tasks_keeps_saved_answer
         else {'answer': update_tasks_answer | combine(update_tasks_details)} }}
    update_tasks_answer:
      needed: "{{ update_tasks_needed }}"
      articles: "{{ update_tasks_articles }}"
      problem: "{{ update_tasks_problem }}"
