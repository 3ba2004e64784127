---
# A task file of the operator, by load_balancing_hook: state, leave or join. It runs for the server, and can use
# load_balancing_pool and load_balancing_drain_timeout. The state tasks also run in check mode. They set
# mailops_exchange_rotation_state to in, out or draining.

- name: Run the custom tasks for the load balancer
  ansible.builtin.include_tasks:
    file: "{{ load_balancing_files[load_balancing_hook] | mailops.exchange.control_file(load_balancing_setting) }}"
    apply:
      no_log: "{{ lookup('ansible.builtin.config', 'DEFAULT_NO_LOG') }}"
      ignore_unreachable: "{{ (inventory_hostname | mailops.exchange.unreachable_task is not none) | int }}"
      when: not inventory_hostname | mailops.exchange.unreachable_task
  vars:
    load_balancing_setting: "mailops_exchange_rotation_{{ load_balancing_hook }}_tasks"
    load_balancing_pool: "{{ load_balancing_set }}"
    # The released names of these variables
    exchange2003_frontend_set: "{{ load_balancing_set }}"
    exchange2003_frontend_drain_timeout: "{{ load_balancing_drain_timeout }}"

# Ansible would run no rescue for an unreachable host, also if only the task's delegate is.
- name: Fail if a custom task was unreachable
  ansible.builtin.fail:
    msg: "{{ inventory_hostname | mailops.exchange.unreachable_task }}"
  when: inventory_hostname | mailops.exchange.unreachable_task is ansible.builtin.truthy

- name: Check that these tasks report the state of the server
  ansible.builtin.assert:
    that: mailops_exchange_rotation_state | default('') in ['in', 'out', 'draining']
    quiet: true
    fail_msg: >-
      {{ load_balancing_files.state }} set mailops_exchange_rotation_state to {{ mailops_exchange_rotation_state | default('nothing') }}; it must be
      in, out or draining.
  when: load_balancing_hook == 'state'
