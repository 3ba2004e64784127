---
# After a failure: starts Exchange, including Key Management Server, then the other stopped services. The nested
# `always` sections try each start even if the previous start has failed. If an installer is still running, nothing is
# started, and the next run continues the update.
# The option `step` only labels a task in the change record. exchange_roll_put_back holds the label's common fields.

- name: Check whether the installer is still running
  mailops.exchange.exchange_info:
    updates: "{{ exchange_roll_updates }}"
  register: exchange55_server_left

# `select` drops the empty entries. An installer in the phase `armed` is about to start.
- name: Start the stopped services, if no installer is running or about to start
  when: >-
    exchange55_server_left.installations.values()
    | select
    | selectattr('phase', 'in', ['armed', 'running'])
    | length == 0
  block:
    - name: Start the Exchange services again
      mailops.exchange.exchange_services:
        state: restored
        step: "{{ exchange_roll_put_back | combine({'step': 'start_exchange', 'object': inventory_hostname}) }}"

  always:
    - name: Start what the Performance Optimizer left stopped
      block:
        - name: Start the services that ran before the Performance Optimizer
          mailops.exchange.performance_optimizer:
            state: restored
            step: "{{ exchange_roll_put_back | combine({'step': 'start_exchange', 'object': inventory_hostname}) }}"

      always:
        - name: Start the antivirus and backup agents again
          ansible.builtin.include_role:
            name: mailops.exchange.exchange_roll
            tasks_from: put_back
            rolespec_validate: false
          vars:
            exchange_roll_installer_ended: true # Checked above, so the included file skips its own check.
