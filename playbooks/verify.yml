---
# Gives each server its verdict: patched, missing something, or not known. Fails for servers that lack one of the
# specified updates, and lists full backups that are still due after a service pack. Changes nothing.

- name: Check that the inventory has Exchange servers
  hosts: >-
    {{ 'localhost'
       | mailops.exchange.start_check(
           groups,
           mailops_exchange_hosts | default(none) | mailops.exchange.setting('hosts')) }}
  strategy: ansible.builtin.linear
  <<: &fixed # A site's ansible.cfg must not change how a run behaves.
    gather_facts: false
    any_errors_fatal: false
    become: false
    debugger: never
    force_handlers: false
    no_log: false
    timeout: 0
  tasks:
    - name: Check that the inventory has Exchange servers
      ansible.builtin.import_role:
        name: mailops.exchange.exchange_roll
        tasks_from: check_inventory
        rolespec_validate: false

- name: Verify the updates
  hosts: >-
    {{ mailops_exchange_hosts | default(none) | mailops.exchange.setting('hosts')
       | mailops.exchange.with_servers(groups) }}
  strategy: ansible.builtin.linear
  <<: *fixed
  check_mode: true
  tasks:
    - name: Check the settings
      ansible.builtin.import_role:
        name: mailops.exchange.exchange_roll
        tasks_from: settings
        rolespec_validate: false
      vars:
        exchange_roll_begins: true

    - name: Read each server
      ansible.builtin.import_role:
        name: mailops.exchange.exchange_roll
        tasks_from: facts
        rolespec_validate: false
      ignore_unreachable: true # Without any server left, Ansible would end here, and the old metrics would stay.

    - name: Check each server
      ansible.builtin.import_role:
        name: mailops.exchange.exchange_roll
        tasks_from: verify
        rolespec_validate: false

# A custom task can end the play above without a failure.
- name: Check that the playbook has reached its end
  hosts: >-
    {{ mailops_exchange_hosts | default(none) | mailops.exchange.setting('hosts')
       | mailops.exchange.with_servers(groups) }}
  strategy: ansible.builtin.linear
  <<: *fixed
  tasks:
    - name: Check that no custom task has ended a play
      ansible.builtin.import_role:
        name: mailops.exchange.exchange_roll
        tasks_from: run/cut_short
        rolespec_validate: false
