---
- name: Check, plan, lock and copy the package
  ansible.builtin.import_playbook: mailops.exchange.start_run

- name: Update the front-ends together, and then the back-end
  hosts: exchange_servers_to_update
  # The plan's batches: a whole pool at once, and every other server alone
  serial: "{{ hostvars['localhost']['exchange_roll_batches'] | default(1) }}"
  strategy: ansible.builtin.linear
  gather_facts: false
  roles: [mailops.exchange.exchange2003_frontend] # it hands the back-end to exchange2003_server
  post_tasks:
    - name: Do something of your own
      ansible.builtin.debug: {msg: "{{ inventory_hostname }} is in service."}

- name: Clean up and unlock
  ansible.builtin.import_playbook: mailops.exchange.finish_run
