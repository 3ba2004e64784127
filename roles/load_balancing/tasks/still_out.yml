---
# Keeps a server out of its pool around a restart, because Network Load Balancing may return it when Windows starts.

- name: Check that the server is out of the pool
  mailops.exchange.nlb_node:
    state: out
    timeout: "{{ load_balancing_drain_timeout }}"
  when:
    - load_balancing_by_nlb
    - not load_balancing_check_mode
