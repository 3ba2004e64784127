---
# Reads the state of a front-end in its pool before the front-end itself is read. The operator's tasks set
# it in mailops_exchange_rotation_state. For Network Load Balancing, the next task reads it from the host.

- name: Ask the load balancer
  ansible.builtin.include_tasks: hook.yml
  vars:
    load_balancing_hook: state
