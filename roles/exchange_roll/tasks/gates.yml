---
# For all servers at once. Otherwise each of them would have a copy of all results.

- name: Record the results of the preflight checks, for the plan and the record
  ansible.builtin.set_fact:
    exchange_roll_gates: "{{ exchange_roll_judged }}"
  run_once: true
