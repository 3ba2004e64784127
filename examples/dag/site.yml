---
- name: Check, plan, lock and prepare
  ansible.builtin.import_playbook: mailops.exchange.start_run

- name: Update one member after the other
  hosts: exchange_servers_to_update
  serial: 1
  gather_facts: false
  pre_tasks:
    - name: Announce the member
      ansible.builtin.debug: {msg: "{{ inventory_hostname }} is next."}
  roles: [mailops.exchange.exchange_dag]
  post_tasks:
    - name: Report the member
      ansible.builtin.debug: {msg: "{{ inventory_hostname }} is in service."}

- name: Fail back, clean up and unlock
  ansible.builtin.import_playbook: mailops.exchange.finish_run
