---
# Takes the server out of its load balancer's pool, with one of three files:
#   still_out.yml      The server is out already, so the plan has no step. The coming restart must not put it back.
#   leave_by_hook.yml  The site's custom tasks control the load balancer.
#   switch_out.yml     The pool uses Windows Network Load Balancing. Without a step, this file does nothing.

- name: Take the server out of the pool
  ansible.builtin.include_tasks:
    file: >-
      {{ 'still_out.yml' if load_balancing_steps | length == 0 and load_balancing_restarts
         else 'leave_by_hook.yml' if load_balancing_steps | length > 0 and load_balancing_by_hook
         else 'switch_out.yml' }}
