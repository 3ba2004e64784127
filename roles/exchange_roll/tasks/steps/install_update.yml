# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Installs one update. An update has either an installer or task files. Windows updates, for example, have task files.
# install.yml includes this file.
# If you page your operators for manual work (the hook `attention`), notify_operator.yml first runs this file with
# exchange_roll_only_calls_operator. That pass only shows the prompt, and the second pass waits for the work.
# Parameters: exchange_roll_only_calls_operator, exchange_roll_step (from the plan). A step's `object` is the update.

# If the installer is already running, the module waits for it instead of starting it again.
- name: Install the update
  mailops.exchange.update_install:
    update: "{{ exchange_roll_step.object }}"
    verify: "{{ exchange_roll_verify_package }}"
    proof: "{{ exchange_roll_proofs[exchange_roll_step.object] | default(omit, true) }}"
    # What the other nodes of an Exchange 5.5 cluster are doing. Setup does not start while one of them installs.
    peers: >-
      {{ exchange_roll_peer_results | selectattr('node', 'defined') | map(attribute='node') | list
         if exchange_roll_peer_results
         else omit }}
    call: "{{ exchange_roll_call }}" # For manual work: whether to prompt the operator, wait for the work, or both
    # Return early if the server stops responding, so that the next task can page somebody.
    pages: "{{ exchange_roll_pages and not exchange_roll_only_calls_operator }}"
    step: "{{ omit if exchange_roll_only_calls_operator else exchange_roll_step }}"
  vars:
    # before_server.yml has verified the packages before any service was stopped. These are its results, by update.
    exchange_roll_proofs: >-
      {{ exchange_roll_proved.results | default([])
         | selectattr('proof', 'defined')
         | items2dict(key_name='item', value_name='proof') }}
    exchange_roll_peer_results: "{{ exchange_roll_peer_states.results | default([]) }}" # From before_install.yml
  register: exchange_roll_installed
  when: exchange_roll_step.tasks is undefined # The update has an installer.

- name: Page somebody if the server does not respond, and continue to wait
  ansible.builtin.include_tasks: notify_operator.yml
  vars:
    exchange_roll_already_called: true # The task above has already shown the prompt.
  when:
    - exchange_roll_installed.call is defined # The module has returned early, with a prompt for an operator.
    - not exchange_roll_only_calls_operator

- name: Run the tasks of an update that has no installer
  ansible.builtin.include_role:
    name: mailops.exchange.update_tasks
    rolespec_validate: false
  when:
    - exchange_roll_step.tasks is defined
    - not exchange_roll_only_calls_operator
