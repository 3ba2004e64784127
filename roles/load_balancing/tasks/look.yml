---
# Runs your custom tasks that report whether the server is in its load balancer's pool. They set
# mailops_exchange_rotation_state. Windows Network Load Balancing needs none: its state is read from the server.

- name: Ask the load balancer
  ansible.builtin.include_tasks: hook.yml
  vars:
    load_balancing_hook: state
