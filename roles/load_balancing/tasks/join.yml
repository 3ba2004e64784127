---
# Puts the server back into its load balancer's pool: with your custom tasks (`by_hook`), or else in Windows
# Network Load Balancing.

- name: Put the server back into the pool
  ansible.builtin.include_tasks:
    file: "{{ 'join_by_hook.yml' if load_balancing_by_hook else 'switch_in.yml' }}"
