---
# Reads one server into exchange_roll_facts (Exchange, its cluster, its services, the state files of earlier runs).
# It changes nothing. The preflight checks and the plan rest on these facts, also to continue an interrupted run. The
# role preflight and the playbooks plan and verify begin with this.
# If the play sets ignore_unreachable, an unreachable server stays in it, and its facts say so.
# Parameters: exchange_roll_lookback, the hours of the event log that the preflight checks need.
# exchange_roll_only_state: true skips the search for updates that are task files, which can take minutes.

- name: Ask the load balancer for the state of the server
  ansible.builtin.include_role:
    name: mailops.exchange.load_balancing
    tasks_from: look
    rolespec_validate: false
  when:
    - exchange_roll_load_balanced | length > 0 # The server is in a pool.
    - exchange_roll_rotation_method == 'hook' # Your own tasks control the load balancer.

# If a cluster cannot be read, the preflight checks and the plan refuse it with the reason.
- name: Read the server, its cluster and its services
  mailops.exchange.host_info:
    updates: "{{ exchange_roll_updates }}"
    verify: "{{ exchange_roll_verify_package }}"
    settle: "{{ exchange_roll_group_timeout }}"
    set: "{{ exchange_roll_load_balanced }}" # The name of its pool
    method: "{{ exchange_roll_rotation_method }}"
    said: "{{ mailops_exchange_rotation_state | default(omit) }}" # The load balancer's answer
    front_end: "{{ omit if exchange_roll_front_end in [none, ''] else exchange_roll_front_end }}"
    leave_connector: "{{ exchange_roll_connector == 'leave' }}"
    lookback: "{{ exchange_roll_lookback | default(omit) }}"
    reach_timeout: "{{ exchange_roll_reach_timeout }}"
  register: exchange_roll_host_info

- name: Record what was found
  ansible.builtin.set_fact:
    exchange_roll_facts: &exchange_roll_facts >-
      {{ exchange_roll_host_info.found
         if exchange_roll_host_info.found is defined
         else {'unreachable': exchange_roll_host_info.msg | default('it told nothing'),
               'remedy': exchange_roll_host_info.remedy | default('')} }}
    exchange_roll_found: *exchange_roll_facts # Custom tasks read the same facts under this name.
    exchange_roll_rotation: "{{ exchange_roll_host_info.rotation | default(none) }}" # Its state in its pool

# An update in the catalogue can consist of Ansible task files in place of an installer.
- name: Find out whether the server needs the updates that are task files
  ansible.builtin.include_role:
    name: mailops.exchange.update_tasks
    tasks_from: check
    rolespec_validate: false
  when:
    - exchange_roll_facts.update_tasks | default({}) | length > 0
    - not exchange_roll_only_state | default(false)
