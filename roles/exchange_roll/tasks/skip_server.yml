# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Skips a server because of a failure elsewhere, a failed preflight check or the end of the maintenance window, or
# because that applies to another member of its pool.

- name: Skip the server
  vars:
    # An interrupted update cannot be finished if the window has ended for Active Directory or for the servers before it.
    exchange_roll_cut_short: >-
      {{ exchange_roll_window_closed and exchange_roll_under_way and not exchange_roll_parallel and exchange_roll_failed_checks | length == 0
      and exchange_roll_progress.blockers | difference(exchange_roll_progress.left) | length == 0 }}
  block:
    - name: Record that the server is skipped
      ansible.builtin.set_fact:
        exchange_roll_blocked_by: "{{ exchange_roll_progress.blockers | reject('in', exchange_roll_progress.left) | list }}"
        exchange_roll_left_out: "{{ exchange_roll_postponed or exchange_roll_progress.set_left or exchange_roll_cut_short }}"
        exchange_roll_in_turn: true

    - name: Put the server back into service as it is
      ansible.builtin.include_role:
        name: "mailops.exchange.{{ exchange_roll_turn.role }}"
        tasks_from: put_back
        rolespec_validate: false
      when: >-
        exchange_roll_cut_short or (exchange_roll_postponed and exchange_roll_found.maintenance | default(none) is mapping)
        or (exchange_roll_failed_checks | length > 0
        and inventory_hostname in exchange_roll_gates | selectattr('puts_back', 'defined') | map(attribute='puts_back') | flatten)

- name: Record the preflight checks that have to pass first
  ansible.builtin.set_fact:
    exchange_roll_stopped: >-
      {{ inventory_hostname }} is not updated in this run, because it failed these preflight checks: {{ exchange_roll_failed_checks | join(', ') }}.
      Follow the remedies in the preflight table, then rerun to continue.
  when:
    - exchange_roll_failed_checks | length > 0
    - exchange_roll_blocked_by | length == 0

- name: Report why the server is skipped
  ansible.builtin.debug:
    msg: >-
      {{ inventory_hostname }} is {{ 'skipped because of ' ~ exchange_roll_blocked_by | join(', ') ~ '. Fix that, then rerun to continue.'
      if exchange_roll_blocked_by | length > 0 else 'skipped because a preflight check failed.' if exchange_roll_failed_checks | length > 0 else
      'postponed: the maintenance window ended at ' ~ exchange_roll_stop_after ~ '. Rerun to continue.' }}
