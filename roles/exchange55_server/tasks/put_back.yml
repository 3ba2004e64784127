---
# After a failure: starts Exchange, including Key Management Server, then the other stopped services. A service that
# does not start does not prevent the others. If an installer is still running, the server stays as it is, and the next
# run continues. `step` describes a task for the change record.

- name: Check whether the installer is still running
  mailops.exchange.exchange_info:
    updates: "{{ exchange_roll_updates }}"
  register: exchange55_server_left

# Only if no installer is running, or about to start (`armed`).
- name: Restore what can be restored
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
        - name: Start the other services that were stopped
          ansible.builtin.include_role:
            name: mailops.exchange.exchange_roll
            tasks_from: put_back
            rolespec_validate: false
          vars:
            exchange_roll_installer_ended: true
