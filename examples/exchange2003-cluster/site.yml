---
- name: Check, plan, lock and copy the package
  ansible.builtin.import_playbook: mailops.exchange.start_run

- name: Update one node after the other
  hosts: exchange_servers_to_update # in the plan's order: the passive node first
  serial: 1
  gather_facts: false
  roles: [mailops.exchange.exchange2003_cluster] # for a DAG: exchange_dag
  post_tasks:
    - name: Do something of your own
      ansible.builtin.debug: {msg: "{{ inventory_hostname }} is in service."}

- name: Fail back, clean up and unlock
  ansible.builtin.import_playbook: mailops.exchange.finish_run
