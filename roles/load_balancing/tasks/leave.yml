---
# Takes the server out of its load balancer's pool. load_balancing_steps is empty if the server is out already.
#   still_out.yml      The server is out already, and its update may restart it (load_balancing_restarts).
#   leave_by_hook.yml  The server has to leave, and your custom tasks control the load balancer.
#   switch_out.yml     All other cases. It drains the server in Network Load Balancing, if the server has to leave.

- name: Take the server out of the pool
  ansible.builtin.include_tasks:
    file: >-
      {{ 'still_out.yml' if load_balancing_steps | length == 0 and load_balancing_restarts
         else 'leave_by_hook.yml' if load_balancing_steps | length > 0 and load_balancing_by_hook
         else 'switch_out.yml' }}
