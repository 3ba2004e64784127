# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Pages the operator before a step that may need work by hand, such as a manual Setup. The site's hook `attention` does
# the paging. A module cannot run a hook while it waits, so the step first runs here only to show its prompt, which is
# named a call. If paging fails, the run continues, because the terminal and the server show the prompt, too.
# Parameters: exchange_roll_step, and exchange_roll_already_called if steps/install_update.yml has shown a prompt in the
# middle of its wait for Setup.

- name: Call the operator, if the step needs one
  ansible.builtin.include_tasks: "steps/{{ exchange_roll_step.step }}.yml"
  vars:
    exchange_roll_only_calls_operator: true # The step shows its prompt, and does not wait.
  when: exchange_roll_already_called is undefined

- name: Page the operator
  block:
    - name: Run the custom tasks that page the operator
      ansible.builtin.include_tasks: hook.yml
      loop: "{{ exchange_roll_called }}" # The prompts that were shown
      loop_control:
        loop_var: exchange_roll_attention
        label: "{{ exchange_roll_attention.computer }}: {{ exchange_roll_attention.task }}"
      vars:
        exchange_roll_hook: attention
        # The lock check must not wait for the server: the page may be about a server that does not respond.
        exchange_roll_lock_timeout: 0

  rescue:
    - name: Check that this run still has the lock
      ansible.builtin.import_tasks: lock_check.yml

    - name: Continue although paging failed
      ansible.builtin.debug:
        msg: "The attention hook failed on {{ inventory_hostname }}. The run still waits for the operator."

- name: Continue to wait for the installer
  ansible.builtin.include_tasks: steps/install_update.yml
  vars:
    exchange_roll_pages: false # Do not page a second time.
    exchange_roll_wait_was_interrupted_to_page: >-
      {{ exchange_roll_already_called is defined and exchange_roll_installed.call is defined }}
  when: exchange_roll_wait_was_interrupted_to_page
