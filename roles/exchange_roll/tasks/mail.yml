# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Sends a test message through an updated server, if the operator has given a test address. after_server.yml imports
# this, and so does cleanup.yml after a cluster's failback. The next server only begins if mail flows, because an
# update that breaks mail here would break it there, too.

- name: Send a test message, and wait until it arrives
  mailops.exchange.mail_test:
    recipient: "{{ exchange_roll_mail_test }}"
    failure: "{{ exchange_roll_mail_failure }}" # Whether a failed test stops the run or only warns
    updates: "{{ exchange_roll_turn.updates | default([]) }}"
    # The queue folders of each server, as Active Directory lists them
    queues: "{{ exchange_roll_servers.keys() | mailops.exchange.of_hosts(exchange_roll_servers, 'queues', []) }}"
    # Servers that refused mail before the update (a firewall, a front-end for the web alone) do not fail the test.
    closed: "{{ exchange_roll_progress.refusing_mail }}"
    # How to reach the Exchange Management Shell, if any server has one
    shell: "{{ exchange_roll_shell if exchange_roll_shell.servers else omit }}"
  when:
    - exchange_roll_mail_test | length > 0
    - not exchange_roll_tools_only # A host with only the management tools carries no mail.
    - not exchange_roll_check_mode
