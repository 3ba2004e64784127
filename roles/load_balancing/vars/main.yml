---
# nlb, hook or none, as found out when the server was read
load_balancing_way: "{{ (load_balancing_found | default({}, true)).method | default('none') }}"
load_balancing_by_nlb: "{{ load_balancing_set | length > 0 and load_balancing_way == 'nlb' }}"

# While all members drain together, nobody can connect. A timeout that the site has set still counts.
load_balancing_drains_briefly: >-
  {{ load_balancing_together | default(false)
     and load_balancing_by_nlb
     and mailops_exchange_drain_timeout | default(none) in [none, ''] }}

# Whether the site's tasks switch the load balancer
load_balancing_by_hook: >-
  {{ load_balancing_way == 'hook'
     and not load_balancing_check_mode
     and not mailops_exchange_rehearsal | default(none) | mailops.exchange.setting('rehearsal') }}
load_balancing_files:
  state: "{{ load_balancing_state_tasks }}"
  leave: "{{ load_balancing_leave_tasks }}"
  join: "{{ load_balancing_join_tasks }}"
