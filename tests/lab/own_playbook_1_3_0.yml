# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The playbook with a role from the manual of release 1.3.0, which has to go on working.
- name: Check, plan, lock and prepare
  hosts: exchange_servers
  strategy: ansible.builtin.linear
  <<: &fixed # Whatever ansible.cfg says
    {gather_facts: false, become: false, no_log: false, timeout: 0,
     any_errors_fatal: false, force_handlers: false, debugger: never}
  tasks:
    - ansible.builtin.import_role: {name: mailops.exchange.exchange_roll, tasks_from: settings}
    - ansible.builtin.import_role: {name: mailops.exchange.preflight}
    - ansible.builtin.import_role: {name: mailops.exchange.exchange_roll, tasks_from: plan}
    - ansible.builtin.import_role: {name: mailops.exchange.exchange_roll, tasks_from: start}
    - ansible.builtin.import_role: {name: mailops.exchange.exchange_roll, tasks_from: prepare}

- name: Update the servers in the order of the plan
  hosts: "{{ hostvars['localhost']['exchange_roll_plan']['waves'] | default([]) | flatten }}"
  serial: "{{ hostvars['localhost']['exchange_roll_plan']['waves'] | default([]) | map('length') | list }}"
  <<: *fixed
  strategy: ansible.builtin.free # linear for front-ends of Exchange 2000 and 2003
  tasks:
    - name: Do something of your own
      ansible.builtin.debug:
        msg: "{{ inventory_hostname }} is next."
    - ansible.builtin.import_role: {name: mailops.exchange.exchange_dag}

- name: Fail back and clean up
  hosts: exchange_servers
  strategy: ansible.builtin.linear
  <<: *fixed
  tasks:
    - ansible.builtin.import_role: {name: mailops.exchange.exchange_roll, tasks_from: failback}
      when: inventory_hostname in exchange_roll_current.finish.values() | map(attribute='by')
    - ansible.builtin.import_role: {name: mailops.exchange.exchange_roll, tasks_from: cleanup}
    - ansible.builtin.import_role: {name: mailops.exchange.exchange_roll, tasks_from: last_hook}
    - ansible.builtin.meta: clear_host_errors # after a missing include
      when: ansible_play_batch | length == 0

- name: Release the locks # In a play of its own, which no hook can end
  hosts: exchange_servers
  strategy: ansible.builtin.linear
  <<: *fixed
  tasks:
    - ansible.builtin.import_role: {name: mailops.exchange.exchange_roll, tasks_from: final_status}
