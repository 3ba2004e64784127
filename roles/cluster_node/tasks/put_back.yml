---
# After a failure: returns the node to the cluster, and brings every virtual server of its update online on a node that
# can run its version. Nothing is installed or upgraded. If an installer is still running, it continues, and its node
# stays out of the cluster, because cluster_service refuses to start then. If a virtual server could not upgrade itself,
# the cluster has already moved it back to its previous node.
# exchange_roll_turn is this server's part of the plan. `step` describes a task for the change record.

- name: Restore the services and groups that this server's update has stopped
  block:
    - name: Start the other services that were stopped
      ansible.builtin.import_role:
        name: mailops.exchange.exchange_roll
        tasks_from: put_back
        rolespec_validate: false
      vars:
        exchange_roll_agents_may_fail: true # They must not keep mail offline. The last task tries again.

    - name: Start the Cluster service again
      mailops.exchange.cluster_service:
        state: started
        updates: >-
          {{ exchange_roll_turn.steps | selectattr('step', 'eq', 'install_update') | map(attribute='object') | list }}
        step: >-
          {{ exchange_roll_put_back | combine({'step': 'start_cluster_service', 'object': exchange_roll_turn.node}) }}

    - name: Bring the virtual servers back online
      mailops.exchange.virtual_server: &cluster_node_serving
        state: serving
        group: "{{ item.group }}"
        update: "{{ exchange_roll_cluster_update }}"
        fallback_node: "{{ item.back | default(omit, true) }}"
        timeout: "{{ cluster_node_online_timeout }}"
        step: >-
          {{ exchange_roll_put_back
             | combine({'step': 'bring_online', 'object': item.group, 'nodes': cluster_node_updated_nodes}) }}
      vars: &cluster_node_restriction
        # If it is upgraded, it is kept on the nodes of the planned step limit_owners.
        cluster_node_updated_nodes: >-
          {{ item.steps | selectattr('step', 'eq', 'limit_owners') | map(attribute='nodes') | flatten }}
      loop: "{{ exchange_roll_turn.virtual_servers }}"
      loop_control:
        label: "{{ item.group }}"

    # A failed health check names these in `move_back`, each with its node.
    - name: Return a virtual server to where an administrator had moved it, if its stores still fail here
      mailops.exchange.cluster_group:
        name: "{{ item.key }}"
        node: "{{ item.value }}"
        timeout: "{{ cluster_node_online_timeout }}"
        step: "{{ exchange_roll_put_back | combine({'step': 'move_group', 'object': item.key, 'node': item.value}) }}"
      loop: "{{ ansible_failed_result.look.move_back | default({}) | dict2items }}"
      loop_control:
        label: "{{ item.key }}"

  # If the node itself is unreachable, nothing can be started there. Another node takes its virtual servers.
  rescue:
    - name: Bring the virtual servers back online from another node
      mailops.exchange.virtual_server: *cluster_node_serving
      vars: *cluster_node_restriction
      loop: "{{ exchange_roll_turn.virtual_servers if exchange_roll_cluster_peers | length > 0 else [] }}"
      loop_control:
        label: "{{ item.group }}"
      delegate_to: "{{ exchange_roll_cluster_peers | first }}"

  # The store may run although another resource has failed.
  always:
    - name: Start the agents that have not started before the store
      ansible.builtin.include_role:
        name: mailops.exchange.exchange_roll
        tasks_from: put_back_agents
        rolespec_validate: false
