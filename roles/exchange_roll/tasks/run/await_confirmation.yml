# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Waits for the answer to the prompt of confirm_setup.yml. The wait can take hours, so a server whose update is not
# complete first gets back its virus scanner and its services.
# Parameters, as there: exchange_roll_setup_host, exchange_roll_hotfix_follows, exchange_roll_is_left_open.

- name: Start antivirus and backup agents for the wait
  mailops.exchange.interfering_services:
    state: restored
  register: exchange_roll_agents_for_wait
  ignore_errors: true # An agent may need the Information Store. A later step starts the agents again.
  when: exchange_roll_hotfix_follows | default(false) or exchange_roll_is_left_open | default(false)

- name: Start the Exchange services that the service pack has left stopped
  mailops.exchange.service_start:
  when:
    - exchange_roll_hotfix_follows | default(false)
    - not exchange_roll_facts.exchange.clustered

- name: Page the operator
  ansible.builtin.include_tasks: ../notify_operator.yml
  vars:
    exchange_roll_already_called: true
  when: exchange_roll_pages

- name: Wait until the operator has confirmed that Setup has succeeded
  mailops.exchange.setup_confirmation:
    only_service_pack: "{{ exchange_roll_hotfix_follows | default(false) }}"
    call: made
  delegate_to: >-
    {{ exchange_roll_setup_host if exchange_roll_setup_host | default(inventory_hostname) != inventory_hostname else omit }}
  register: exchange_roll_asked # Without a prompt in it, so that the next step makes its own.

- name: Stop antivirus and backup agents again, if an installer follows
  mailops.exchange.interfering_services:
    state: stopped
  when:
    - exchange_roll_agents_for_wait is changed or exchange_roll_agents_for_wait is failed
    - exchange_roll_turn.install | default(false)
