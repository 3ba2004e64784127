---
# Stores your confirmation of a preflight check, such as that you have read the release notes of an update, for later runs
# with this inventory. Contacts no server.
#   ansible-playbook mailops.exchange.confirm -e update=KB5999901 -e "who='YOUR NAME'" [-e "what='YOUR TEXT'"]
#   ansible-playbook mailops.exchange.confirm -e update=exchange2003-sp2 -e check=release_notes,organisation_right
#   ansible-playbook mailops.exchange.confirm -e backup=system_state    # or databases, controllers; asks for your name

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

# The servers' settings name the package folder.
- name: Store the confirmation
  hosts: >-
    {{ mailops_exchange_hosts | default(none) | mailops.exchange.setting('hosts')
       | mailops.exchange.with_servers(groups) }}
  strategy: ansible.builtin.linear
  <<: *fixed
  tasks:
    - name: Store the confirmation
      mailops.exchange.confirmation:
      delegate_to: localhost
      run_once: true
