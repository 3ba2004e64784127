---
# AWX asks for names instead of a limit, which could be a file that Ansible prints.
exchange_maintenance_named: "{{ (maintenance_server | default('', true) | string | lower).replace(',', ' ').split() }}"
exchange_maintenance_unknown: "{{ exchange_maintenance_named | difference(ansible_play_hosts_all | map('lower') | list) }}"

# The servers of the inventory. The one in maintenance comes last, because it loses its remote shell
exchange_maintenance_group: "{{ mailops_exchange_hosts | default(none) | mailops.exchange.setting('hosts') }}"
exchange_maintenance_others: "{{ groups[exchange_maintenance_group] | default([]) | difference([inventory_hostname]) }}"

# Data of the server itself, and the servers that cover for it during maintenance
exchange_maintenance_exchange: "{{ (exchange_maintenance_read.results | last).exchange | default({}) }}"
exchange_maintenance_estate:
  hosts: "{{ dict(exchange_maintenance_read.results | map(attribute='item') | zip(exchange_maintenance_read.results)) }}"
  dags: "{{ exchange_maintenance_dags.dags | default({}) }}"
  absent_sets: "{{ (exchange_maintenance_others + [inventory_hostname]) | mailops.exchange.of_hosts(hostvars, 'mailops_exchange_load_balanced') }}"
exchange_maintenance_taken: "{{ [inventory_hostname] | mailops.exchange.standing_in(exchange_maintenance_estate) }}"
exchange_maintenance_others_at_work: >-
  {{ exchange_maintenance_living or exchange_maintenance_claims.results | default([]) | selectattr('other', 'defined')
  | selectattr('other') | map(attribute='msg') | list }}
# Other runs that have locked one of the servers, and are alive on any server
exchange_maintenance_claimed: >-
  {{ exchange_maintenance_seen.results | default([]) | selectattr('other', 'defined') | selectattr('other') | list }}
exchange_maintenance_alive: "{{ exchange_maintenance_claimed | rejectattr('other.over') | map(attribute='other.run') | list }}"
exchange_maintenance_living: >-
  {{ exchange_maintenance_claimed | selectattr('item', 'in', exchange_maintenance_taken)
  | selectattr('other.run', 'in', exchange_maintenance_alive) | map(attribute='other.words') | map('regex_replace', '$', '.') | list }}

# The site's load balancer and custom tasks
exchange_maintenance_hooks: "{{ mailops_exchange_hooks | default(none) | mailops.exchange.setting('hooks') }}"
exchange_maintenance_step_tasks: "{{ mailops_exchange_step_tasks | default(none) | mailops.exchange.setting('step_tasks') }}"
exchange_maintenance_pool: "{{ mailops_exchange_load_balanced | default(none) | mailops.exchange.setting('load_balanced') | default('', true) }}"
exchange_maintenance_rotation: "{{ mailops_exchange_rotation | default(none) | mailops.exchange.setting('rotation') }}"
exchange_maintenance_in_pool: >-
  {{ exchange_maintenance_pool | length > 0 and exchange_maintenance_rotation != 'none'
  and exchange_maintenance_exchange.role | default('') != 'tools' }}
exchange_maintenance_customised: >-
  {{ exchange_maintenance_in_pool or exchange_maintenance_hooks | length > 0 or exchange_maintenance_step_tasks | length > 0 }}
