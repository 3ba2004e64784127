# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Pages the operator for a step that needs work by hand, such as a manual Setup. Your hook `attention` does the
# paging. If paging fails, the run continues, because the terminal and the server show the step's prompt, too.
# Parameters:
#   exchange_roll_step            the step
#   exchange_roll_already_called  optional: steps/install_update.yml has shown a prompt while it waited for Setup

# A module cannot run a hook while it waits. So the step only shows its prompt here, and the caller runs it again.
- name: Show the step's prompt, if the step needs an operator
  ansible.builtin.include_tasks: "steps/{{ exchange_roll_step.step }}.yml"
  vars:
    exchange_roll_only_calls_operator: true
  when: exchange_roll_already_called is undefined

- name: Page the operator
  block:
    - name: Run the custom tasks that page the operator
      ansible.builtin.include_tasks: hook.yml
      loop: "{{ exchange_roll_called }}" # The prompts, from the step's registered result
      loop_control:
        loop_var: exchange_roll_attention
        label: "{{ exchange_roll_attention.computer }}: {{ exchange_roll_attention.task }}"
      vars:
        exchange_roll_hook: attention
        # The lock check must not wait for the server: the page may be about a server that does not respond.
        exchange_roll_lock_timeout: 0

  rescue:
    # hook.yml also fails if another run has taken over the lock. That failure must not be ignored.
    - name: Check that this run still has the lock
      ansible.builtin.import_tasks: lock_check.yml

    - name: Continue although paging failed
      ansible.builtin.debug:
        msg: "The attention hook failed on {{ inventory_hostname }}. The run still waits for the operator."

- name: Continue to wait for the installer
  ansible.builtin.include_tasks: steps/install_update.yml
  vars:
    exchange_roll_pages: false # Do not page a second time.
    # steps/install_update.yml registers exchange_roll_installed. Its `call` is the prompt.
    exchange_roll_wait_was_interrupted_to_page: >-
      {{ exchange_roll_already_called is defined and exchange_roll_installed.call is defined }}
  when: exchange_roll_wait_was_interrupted_to_page
