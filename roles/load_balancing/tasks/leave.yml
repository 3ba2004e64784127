---
# Takes the server out of its load balancer's pool: with the site's custom tasks (leave_by_hook.yml), or else in Windows
# Network Load Balancing (switch_out.yml).
# load_balancing_steps is empty if an operator or an interrupted run has taken it out already. A restart could return
# such a server to the pool, so still_out.yml keeps it out.

- name: Take the server out of the pool
  ansible.builtin.include_tasks:
    file: >-
      {{ 'still_out.yml' if load_balancing_steps | length == 0 and load_balancing_restarts
         else 'leave_by_hook.yml' if load_balancing_steps | length > 0 and load_balancing_by_hook
         else 'switch_out.yml' }}
