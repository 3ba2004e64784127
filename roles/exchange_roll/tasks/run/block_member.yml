# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# A DAG member cannot deliver mail to the databases that are active on it. If other members can serve them, they are
# switched over, and the member is blocked for activation, or the DAG would fail them back. mail.yml includes this file.
# run/unblock_member.yml ends the block.
# Parameters: exchange_roll_subject (the member: this server, or one to which run/end_other.yml delegates),
# exchange_roll_moment (optional, as in run/check_again.yml).

- name: Record that the member cannot deliver
  ansible.builtin.set_fact:
    exchange_roll_state: "{{ hostvars[exchange_roll_subject].exchange_roll_state | mailops.exchange.host_after('cannot_deliver') }}"

- name: Take the databases away from the member
  block:
    - name: Block the member for activation, if other members can serve its databases
      mailops.exchange.delivery_block:
        state: blocked
        avoid: "{{ exchange_roll_progress.not_delivering }}"
        waiting: "{{ exchange_roll_turn.node if exchange_roll_moment | default('') == 'switchover' else omit }}"
      register: exchange_roll_blocked

    - name: Switch its databases over to those members
      mailops.exchange.database_move:
        steps: "{{ exchange_roll_blocked.moves }}"

  rescue:
    - name: Unblock the member, because it still has databases
      mailops.exchange.delivery_block:
        state: released
      register: exchange_roll_ignored
      ignore_errors: true # The next run tries it again.
