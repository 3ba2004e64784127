---
- name: Put the server back into the pool
  ansible.builtin.include_tasks:
    file: "{{ 'join_by_hook.yml' if load_balancing_by_hook else 'switch_in.yml' }}"
