---
# The doctor, and then all reads of preflight and plan, to record them. A failure is recorded like any other response,
# and the file is always written.

- name: Check the connection to each server
  hosts: >-
    {{ mailops_exchange_hosts | default(none) | mailops.exchange.setting('hosts')
       | mailops.exchange.with_servers(groups) }}
  strategy: ansible.builtin.linear
  gather_facts: false
  any_errors_fatal: false
  become: false
  debugger: never
  force_handlers: false
  no_log: false
  timeout: 0
  ignore_errors: true # Failures are recorded, too.
  tasks:
    # Imported, not included: for an include, Ansible would evaluate the connection's password, and show an invalid
    # template.
    - name: Check the connection to the server
      ansible.builtin.import_role:
        name: mailops.exchange.connection_doctor
        rolespec_validate: false

- name: Read the domain controllers as preflight does
  hosts: >-
    {{ groups[mailops_exchange_controllers | default(none) | mailops.exchange.setting('controllers')] | default([])
       if mailops_exchange_hosts | default(none) | mailops.exchange.setting('hosts')
          | mailops.exchange.with_servers(groups)
       else [] }}
  strategy: ansible.builtin.linear
  gather_facts: false
  any_errors_fatal: false
  become: false
  debugger: never
  force_handlers: false
  no_log: false
  timeout: 0
  check_mode: true
  ignore_errors: true # Failures are recorded, too.
  ignore_unreachable: true
  tasks:
    - name: Read the domain controller
      ansible.builtin.import_role:
        name: mailops.exchange.preflight
        tasks_from: controller
        rolespec_validate: false

- name: Read the servers as preflight and plan do
  hosts: >-
    {{ mailops_exchange_hosts | default(none) | mailops.exchange.setting('hosts')
       | mailops.exchange.with_servers(groups) }}
  strategy: ansible.builtin.linear
  gather_facts: false
  any_errors_fatal: false
  become: false
  debugger: never
  force_handlers: false
  no_log: false
  timeout: 0
  check_mode: true
  ignore_errors: true # Failures are recorded, too.
  ignore_unreachable: true
  tasks:
    - name: Read each server
      ansible.builtin.import_role:
        name: mailops.exchange.preflight
        tasks_from: look
        rolespec_validate: false

    - name: Run the preflight checks
      ansible.builtin.import_role:
        name: mailops.exchange.preflight
        tasks_from: judge
        rolespec_validate: false
      vars:
        preflight_setup_trial: false

    - name: Make the plan
      ansible.builtin.import_role:
        name: mailops.exchange.exchange_roll
        tasks_from: plan
        rolespec_validate: false
      vars:
        exchange_roll_plan_documents: false

    - name: Save the servers' responses, without names and secrets
      mailops.exchange.capture:
        path: "{{ capture }}"
      delegate_to: localhost
      run_once: true
      ignore_errors: false
