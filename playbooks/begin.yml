---
# The first command: reads the Exchange servers from a domain controller, and writes an inventory, Ansible's
# configuration and a folder for packages into the current folder. Existing files stay unchanged.
#   ansible-playbook mailops.exchange.begin -e controller=dc1.contoso.example -u exadmin@contoso.example -k
# With -e server=ex1.contoso.example, an Exchange server names the domain controller.

- name: Create the first inventory from Active Directory
  hosts: localhost
  strategy: ansible.builtin.linear
  gather_facts: false
  any_errors_fatal: false
  become: false
  debugger: never
  force_handlers: false
  no_log: false
  timeout: 0
  vars:
    # Only the connection has the password from the command line. It connects to no server, except to one that is to
    # name the domain controller.
    ansible_connection: mailops.exchange.winrm
    ansible_host: "{{ server | default('localhost', true) }}"
  tasks:
    - name: Find the Exchange servers, and write the inventory
      mailops.exchange.first_inventory:
        controller: "{{ controller | default('', true) }}"
        server: "{{ server | default('', true) }}"
        trust: "{{ trust | default('', true) }}"
