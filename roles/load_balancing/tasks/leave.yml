---
# If a server was out of the pool before, the run keeps it out. Otherwise a restart could return one that an operator,
# or
# an interrupted run, has taken out.

- name: Take the server out of the pool
  ansible.builtin.include_tasks:
    file: >-
      {{ 'still_out.yml' if load_balancing_steps | length == 0 and load_balancing_restarts else
      'leave_by_hook.yml' if load_balancing_steps | length > 0 and load_balancing_by_hook else
      'switch_out.yml' }}
