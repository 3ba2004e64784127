---
# AWX asks for names instead of a limit, which could be a file that Ansible prints.
exchange_maintenance_named: "{{ (maintenance_server | default('', true) | string | lower).replace(',', ' ').split() }}"
exchange_maintenance_unknown: "{{ exchange_maintenance_named | difference(ansible_play_hosts_all | map('lower') | list) }}"

# The servers of the inventory. The one in maintenance comes last, because it loses its remote shell
exchange_maintenance_group: "{{ mailops_exchange_hosts | default(none) | mailops.exchange.setting('hosts') }}"
exchange_maintenance_others: "{{ groups[exchange_maintenance_group] | default([]) | difference([inventory_hostname]) }}"

# Data of the server itself, and the servers that cover for it during maintenance
exchange_maintenance_exchange: "{{ (exchange_maintenance_read.results | last).exchange | default({}) }}"
exchange_maintenance_name: "{{ exchange_maintenance_exchange.computer_name | default('') | upper }}"
exchange_maintenance_estate:
  hosts: "{{ dict(exchange_maintenance_read.results | map(attribute='item') | zip(exchange_maintenance_read.results)) }}"
  dags: "{{ exchange_maintenance_dags.dags | default({}) }}"
  absent_sets: "{{ (exchange_maintenance_others + [inventory_hostname]) | mailops.exchange.of_hosts(hostvars, 'mailops_exchange_load_balanced') }}"
exchange_maintenance_taken: "{{ [inventory_hostname] | mailops.exchange.standing_in(exchange_maintenance_estate) }}"
# Other runs that hold a lock which this one needs: before it locks the servers, and afterwards
exchange_maintenance_living: >-
  {{ [] if exchange_maintenance_state == 'left' else exchange_maintenance_seen | mailops.exchange.other_runs(exchange_maintenance_taken) }}
exchange_maintenance_members_out: >-
  {{ exchange_maintenance_seen | mailops.exchange.left_by_run(among=exchange_maintenance_estate.dags[exchange_maintenance_own_dags[0]].members)
  if exchange_maintenance_own_dags and not exchange_maintenance_is_out else [] }}
exchange_maintenance_is_out: "{{ (exchange_maintenance_seen.results | last).maintenance | default(none) is mapping }}"
exchange_maintenance_others_at_work: >-
  {{ exchange_maintenance_living or exchange_maintenance_locks | mailops.exchange.other_runs(exchange_maintenance_taken) }}

# The site's load balancer and custom tasks
exchange_maintenance_hooks: "{{ mailops_exchange_hooks | default(none) | mailops.exchange.setting('hooks') }}"
exchange_maintenance_step_tasks: "{{ mailops_exchange_step_tasks | default(none) | mailops.exchange.setting('step_tasks') }}"
exchange_maintenance_pool: "{{ mailops_exchange_load_balanced | default(none) | mailops.exchange.setting('load_balanced') | default('', true) }}"
exchange_maintenance_rotation: "{{ mailops_exchange_rotation | default(none) | mailops.exchange.setting('rotation') }}"
exchange_maintenance_in_pool: >-
  {{ exchange_maintenance_pool | length > 0 and exchange_maintenance_rotation != 'none'
  and exchange_maintenance_exchange.role | default('') != 'tools' }}
exchange_maintenance_left_pool: "{{ exchange_maintenance_pool_found not in ['', 'out'] and exchange_maintenance_begun }}"
exchange_maintenance_customised: >-
  {{ exchange_maintenance_in_pool or exchange_maintenance_hooks | length > 0 or exchange_maintenance_step_tasks | length > 0 }}

# Hooks are written for updates, so they get every key of a plan (rolling/data_format.py). Its update is `maintenance`
exchange_maintenance_plan:
  update: maintenance
  updates: [maintenance]
  prerequisites: []
  entries:
    - {id: maintenance, kind: restart, product: "{{ exchange_maintenance_exchange.product | default('') }}", title: Maintenance, kb: "", prerequisite: false}
  kind: restart
  title: Maintenance
  digest: &exchange_maintenance_digest "{{ ('maintenance of ' ~ inventory_hostname) | hash('sha256') }}"
  scope_digest: *exchange_maintenance_digest
  steps_digest: *exchange_maintenance_digest
  content: []
  changes: true
  resumes: false
  waves: [["{{ inventory_hostname }}"]]
  front_waves: 0
  turns: "{{ {inventory_hostname: exchange_maintenance_turn | combine(exchange_maintenance_position)} }}"
  steps: "{{ exchange_maintenance_steps }}"
  hooks: "{{ exchange_maintenance_hooks | list }}"
  left_out: "{{ exchange_maintenance_others }}"
  by_hand: {setup: false, upgrade: false, updates: []}
  predicted: {hosts: {}, groups: {}}
  final: {hosts: {}, clusters: {}}
  not_back: ""
  begun: []
  due: []
  notices: []
  setup_at_work: []
  staying: []
  unproven: []
  clusters: {}
  databases: {}
  finish: {}
  first_owners: {}
  in_directory: {}
  load_balanced: {}
  members: {}
  newer: {}
  options: {}
  outages: {}
  peers: {}
  prepare: {}
  sets: {}
  sites: {}
  virtual_servers: {}
exchange_maintenance_turn:
  role: exchange_maintenance
  reason: The maintenance was requested.
  wave: 0
  steps: "{{ exchange_maintenance_steps }}"
  updates: [maintenance]
  mates: ["{{ inventory_hostname }}"]
  canary: false
  install: false
  node: null
  waits: null
  after: []
  beside: []
  hand_to: []
  left: []
  shells: []
  virtual_servers: []
# In one expression, because before ansible-core 2.19 a separate null becomes an empty text
exchange_maintenance_position: >-
  {{ {'host': inventory_hostname, 'set': exchange_maintenance_pool or none, 'cluster': exchange_maintenance_own_dags[0] | default(none)} }}
exchange_maintenance_own_dags: >-
  {{ exchange_maintenance_estate.dags | dict2items | selectattr('value.members', 'contains', exchange_maintenance_name) | map(attribute='key') }}
exchange_maintenance_steps: >-
  {{ exchange_maintenance_all_steps['restarted' if exchange_maintenance_state == 'restarted' else 'by_hand']
  | map('combine', {'host': inventory_hostname, 'turn': inventory_hostname, 'place': inventory_hostname, 'object': inventory_hostname,
  'cluster': exchange_maintenance_position.cluster, 'reason': 'The maintenance was requested.', 'changed': true}) | list }}
# From maintenance=entered to maintenance=left counts as one run
exchange_maintenance_all_steps:
  restarted:
    - {index: 0, of: 3, step: begin_maintenance, phase: leave, words: Start maintenance mode, before: {serving: true}, after: {serving: false}}
    - {index: 1, of: 3, step: restart_host, phase: update, words: Restart the server, before: {}, after: {}}
    - {index: 2, of: 3, step: end_maintenance, phase: after, words: End maintenance mode, before: {serving: false}, after: {serving: true}}
  by_hand:
    - {index: 0, of: 2, step: begin_maintenance, phase: leave, words: Start maintenance mode, before: {serving: true}, after: {serving: false}}
    - {index: 1, of: 2, step: end_maintenance, phase: after, words: End maintenance mode, before: {serving: false}, after: {serving: true}}
