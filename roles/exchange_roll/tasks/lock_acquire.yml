# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# One after the other, in the same order in every run. If two runs begin at the same time, one of them gets all servers.
# The preflight checks have reported other runs on the servers of this one. A run sends its heartbeats only to the server on
# which it is working, so all others are read before one is locked.

- name: Read the servers outside of the run that cover for those in it
  mailops.exchange.server_claim:
    state: observed
    reach_timeout: "{{ exchange_roll_elsewhere_timeout }}"
  loop: "{{ exchange_roll_to_lock | difference(ansible_play_hosts_all) }}"
  vars: &exchange_roll_to_lock
    exchange_roll_to_lock: "{{ exchange_roll_current | mailops.exchange.taken_servers(exchange_roll_estate) }}"
  delegate_to: "{{ item }}"
  register: exchange_roll_replacing
  ignore_errors: true # Preflight checks and plan decide whether the run depends on them.
  ignore_unreachable: true
  run_once: true

- name: Stop if another run is active on other servers
  ansible.builtin.fail:
    msg: "{{ exchange_roll_other.item }}: {{ exchange_roll_other.msg }} Nothing was changed."
  vars:
    exchange_roll_other: "{{ exchange_roll_replacing.results | selectattr('other', 'defined') | selectattr('other') | rejectattr('other.over') | first }}"
  when: exchange_roll_replacing.results | selectattr('other', 'defined') | selectattr('other') | rejectattr('other.over') | length > 0
  run_once: true

# The plan itself evaluates the members of a DAG.
- name: Check that the servers outside of the run are in service
  ansible.builtin.fail:
    msg: >-
      {{ exchange_roll_out | join(', ') }} is out of service after an interrupted run, so {{ ansible_play_hosts_all | join(', ') }} must stay in
      service. Nothing was changed. Rerun without --limit, or add {{ exchange_roll_out | join(', ') }} to it, so that it is finished first.
  vars:
    exchange_roll_out: >-
      {{ exchange_roll_replacing.results | selectattr('maintenance', 'defined') | selectattr('maintenance')
      | rejectattr('maintenance.policy') | selectattr('maintenance.offline') | map(attribute='item') | list }}
  when: exchange_roll_out | length > 0
  run_once: true

- name: Lock the servers for this run
  mailops.exchange.server_claim:
    reach_timeout: "{{ exchange_roll_elsewhere_timeout }}"
  loop: "{{ exchange_roll_to_lock }}"
  vars: *exchange_roll_to_lock
  delegate_to: "{{ item }}"
  register: exchange_roll_locks
  ignore_errors: true # With run_once, an unreachable server would otherwise fail all hosts, despite ignore_unreachable.
  ignore_unreachable: true
  run_once: true

- name: Stop if a server that responds cannot be locked
  ansible.builtin.fail:
    msg: "{{ exchange_roll_failed_locks[0].item }}: {{ exchange_roll_failed_locks[0].msg }} {{ exchange_roll_failed_locks[0].remedy | default('') }}"
  vars:
    exchange_roll_failed_locks: >-
      {{ exchange_roll_locks.results | selectattr('failed', 'defined') | selectattr('failed') | rejectattr('unreachable', 'defined') | list }}
  when: exchange_roll_failed_locks | length > 0
  run_once: true

- name: Leave the servers to the run that was there first
  when: exchange_roll_locks.results | selectattr('other', 'defined') | selectattr('other') | length > 0
  block:
    - name: Release the locks of this run
      mailops.exchange.server_claim:
        state: released
      loop: "{{ exchange_roll_locked }}"
      delegate_to: "{{ item }}"
      register: exchange_roll_ignored
      ignore_errors: true # The lock expires after a while.
      ignore_unreachable: true
      run_once: true

    - name: Report the other active run
      ansible.builtin.fail:
        msg: "{{ exchange_roll_other.item }}: {{ exchange_roll_other.msg }} Nothing was changed."
      vars:
        exchange_roll_other: "{{ exchange_roll_locks.results | selectattr('other', 'defined') | selectattr('other') | first }}"
      run_once: true
