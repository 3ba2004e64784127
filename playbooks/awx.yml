---
# Sets up AWX or Automation Controller: job templates with their surveys, a workflow with an approval, credential types.
# Needs the collection awx.awx. ansible-playbook mailops.exchange.awx -e @awx.yml

- name: Configure AWX for Exchange updates
  hosts: localhost
  connection: local
  strategy: ansible.builtin.linear
  gather_facts: false
  any_errors_fatal: false
  become: false
  debugger: never
  force_handlers: false
  no_log: false
  timeout: 0
  tasks:
    - name: Create the job templates, the workflow and the credentials
      ansible.builtin.import_role:
        name: mailops.exchange.awx_setup
        rolespec_validate: false
