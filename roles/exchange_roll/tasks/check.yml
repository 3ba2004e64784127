# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Internal task file.
# Checks an updated server: its health, and then its mail flow, in one Exchange session. The table in
# plugins/plugin_utils/health/moments.py says what each moment reads, how long it waits, and what it may change.
# Parameters:
#   exchange_roll_moment     the row of that table
#   exchange_roll_with_mail  whether the mail test follows
#   exchange_roll_subject    this server, or one to which run/end_other.yml delegates
#   optional: exchange_roll_other_mail_port, exchange_roll_delays_return (another server waits for its return to service)

- name: Check an updated server
  block:
    - name: Check that the server is as healthy as before its update, and that mail flows
      mailops.exchange.health_check:
        moment: "{{ exchange_roll_moment }}"
        stop_on: "{{ exchange_roll_stop_on }}"
        web_port: "{{ exchange_roll_web_port }}"
        settle_timeout: >-
          {{ 60 if exchange_roll_delays_return | default(false)
             else exchange_roll_group_timeout if exchange_roll_cluster and exchange_roll_moment in ['outage', 'end']
             else omit }}
        # Right after the update: this run's reading before it, its steps, and the checks that stay due
        before: "{{ exchange_roll_health.look | default({}) if exchange_roll_moment == 'update' and exchange_roll_turn.install else omit }}"
        steps: "{{ exchange_roll_turn.steps if exchange_roll_moment == 'update' else omit }}"
        unchecked: "{{ exchange_roll_checks.after_health if exchange_roll_moment == 'update' else omit }}"

        mail: "{{ exchange_roll_with_mail }}"
        recipient: "{{ exchange_roll_mail_test }}"
        mail_failure: "{{ exchange_roll_mail_failure }}" # Whether a failed test stops the run or only warns
        mail_port: "{{ exchange_roll_other_mail_port | default(omit) }}"
        mail_timeout: "{{ 60 if exchange_roll_delays_return | default(false) else omit }}"
        # Only what has worked before the update must work now. An updated server has saved that itself, too.
        mail_before: "{{ exchange_roll_progress.mail_before }}"
        updates: "{{ exchange_roll_current.turns[exchange_roll_subject].updates | default([]) }}"
        directory_servers: "{{ exchange_roll_servers }}"
        # An Edge Transport server has no cmdlets of its own that show where a message is.
        shell: "{{ exchange_roll_mail_shell if exchange_roll_is_edge and exchange_roll_mail_shell.servers else omit }}"
      vars:
        exchange_roll_is_edge: "{{ exchange_roll_facts.exchange.role == 'edge' }}"
      register: exchange_roll_checked
      when: not exchange_roll_tools_only # A host with only the management tools carries no mail.

  rescue:
    - name: Stop with the failure of the check, unless a test message has ended at another updated server
      ansible.builtin.fail:
        msg: "{{ exchange_roll_checked.msg }}"
      when: exchange_roll_checked.cannot_deliver | default('') not in exchange_roll_due_at_end.to_check_again | difference([exchange_roll_subject])

    # No outage begins any more. That server gets its own test at the end of the run, and then run/suspected.yml.
    - name: Record that the other server does not deliver
      ansible.builtin.set_fact:
        exchange_roll_state: >-
          {{ hostvars[exchange_roll_checked.cannot_deliver].exchange_roll_state
             | mailops.exchange.host_after('suspected', exchange_roll_checked.msg ~ ' ' ~ exchange_roll_checked.remedy) }}
      delegate_to: "{{ exchange_roll_checked.cannot_deliver }}"
      delegate_facts: true
