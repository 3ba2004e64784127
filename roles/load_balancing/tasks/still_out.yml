---
# Network Load Balancing may put a server back into its pool when Windows starts. This file runs before and after a
# restart, and takes the server out again if necessary.

- name: Ensure that the server is out of the pool
  mailops.exchange.nlb_node:
    state: out
    timeout: "{{ load_balancing_drain_timeout }}"
  when:
    - load_balancing_by_nlb
    - not load_balancing_check_mode
