# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: End the play if check mode has nothing more to do
  ansible.builtin.meta: end_play
  when:
    - not exchange_roll_continues
    - exchange_roll_mail_test | length == 0

# First of all, a run locks its servers, so that two runs never take more out of service than one would.
- name: Begin the run
  block:
    - name: Lock the servers for this run
      ansible.builtin.include_tasks: lock_acquire.yml
      when:
        - exchange_roll_current.changes
        - not exchange_roll_rehearsal
        - >-
          not exchange_roll_window_closed or exchange_roll_current.begun | length > 0 or exchange_roll_interrupted
          or exchange_roll_estate.hosts.values() | map(attribute='rotation.state', default='') | intersect(['out', 'draining']) | length > 0

    - name: Delete what interrupted runs have left
      ansible.builtin.include_tasks: leftovers.yml
      when:
        - exchange_roll_found.leftovers | default(none) is mapping and not exchange_roll_rehearsal
        - not exchange_roll_window_closed or exchange_roll_locked | length > 0

    # If it only skipped the next tasks and were the first host, those with run_once would be skipped for all.
    - name: Leave out a server that could not be read
      ansible.builtin.meta: end_host
      when: inventory_hostname in exchange_roll_current.set_aside | default([])

    - name: Run the tasks before the first change
      ansible.builtin.import_tasks: pre_run.yml

    - name: Record that the run has begun
      ansible.builtin.set_fact:
        exchange_roll_begun: true

  always:
    - name: Release the locks, because the run does not begin
      ansible.builtin.include_tasks: lock_release.yml
      when:
        - exchange_roll_begun is undefined
        - exchange_roll_locked | length > 0

    # If any server is left, it runs the hook at the end of the playbook.
    - name: Run the always hook, because the run ends here
      ansible.builtin.include_tasks: always.yml
      run_once: true
      when:
        - hostvars['localhost']['exchange_roll_always_due'] | default(false)
        - ansible_play_hosts_all | map('extract', hostvars) | selectattr('exchange_roll_begun', 'defined') | list | length == 0
