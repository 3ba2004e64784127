---
# The group of Exchange, and its original node
exchange55_cluster_first_owners: "{{ exchange_roll_current.first_owners[exchange_roll_turn.cluster] }}"
exchange55_cluster_groups: "{{ exchange55_cluster_first_owners.keys() | list }}"

# The first update of this node. If the plan only restores the group, the last update of the run
exchange55_cluster_update: >-
  {{ exchange55_cluster_installations[0].object | default(exchange_roll_turn.updates | last) }}
exchange55_cluster_installations: "{{ exchange_roll_turn.steps | selectattr('step', 'eq', 'install_update') }}"
