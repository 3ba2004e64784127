---
# After a failure: returns the node to the cluster, and brings the group of Exchange online. Nothing is installed. If an
# installer is still running, the group stays as it is, and the next run continues.
# The option `step` only labels a task in the change record. exchange_roll_put_back holds the label's common fields.

- name: Start the agents again, and check for an installer
  block:
    - name: Start the antivirus and backup agents again
      ansible.builtin.include_role:
        name: mailops.exchange.exchange_roll
        tasks_from: put_back
        rolespec_validate: false
      vars:
        exchange_roll_agents_may_fail: true # A failed agent must not keep mail offline. The last task retries.

    - name: Check whether an installer is still running on the node
      mailops.exchange.update_install:
        update: "{{ exchange55_cluster_update }}"
        state: observed
      register: exchange55_cluster_own

  # This node is unreachable, or cannot run commands. During a hotfix, that must not keep the group offline.
  rescue:
    - name: Bring the Exchange group online on the other node, unless an installer may be using its disks here (hotfix)
      when:
        - exchange_roll_turn.goes_on is defined # The plan installs a hotfix.
        - exchange_roll_cluster_peers | length > 0
      delegate_to: "{{ exchange_roll_cluster_peers | first | default(inventory_hostname) }}"
      # The last task of this rescue reports the first failure.
      ignore_errors: true # noqa: ignore-errors
      block:
        - name: Start the agents that an interrupted run has left stopped on the other node
          mailops.exchange.interfering_services:
            state: restored
          when: exchange_roll_turn.starts_agents_of is defined

        - name: Read on the other node who owns the Exchange group
          mailops.exchange.cluster_info:
          register: exchange55_cluster_read

        - name: Bring the Exchange group online on the other node
          mailops.exchange.virtual_server:
            state: serving
            group: "{{ item }}"
            update: "{{ exchange55_cluster_update }}"
            # The other node, because the virus scanner of this one may be stopped.
            fallback_node: "{{ exchange55_cluster_read.cluster.nodes | reject('eq', exchange_roll_turn.node) | first }}"
            directory: {}
            timeout: "{{ exchange_roll_group_timeout }}"
            step: "{{ exchange_roll_put_back | combine({'step': 'bring_online', 'object': item}) }}"
          loop: "{{ exchange55_cluster_groups }}"
          when:
            - exchange55_cluster_read is succeeded
            - item in exchange55_cluster_read.cluster.groups # The other node is in the cluster.
            - >-
              exchange55_cluster_read.cluster.groups[item].owner != exchange_roll_turn.node
              or exchange55_cluster_is_between_installers

    - name: Retry the agents that could not start without the Information Store
      ansible.builtin.include_role: &exchange55_cluster_retry_agents
        name: mailops.exchange.exchange_roll
        tasks_from: put_back_agents
        rolespec_validate: false

    - name: Report what could not be restored
      ansible.builtin.fail:
        msg: "{{ exchange_roll_failure }}"

- name: Report that an installer is still running
  ansible.builtin.debug:
    msg: >-
      {{ exchange55_cluster_own.node.installing | join(', ') }} is running on {{ inventory_hostname }}, so the Exchange
      cluster group is left as it is. Check the host, and wait until the installer has ended.
  when: exchange55_cluster_own.node.installing | length > 0

- name: Rejoin the cluster and bring Exchange online, if no installer is running
  when: exchange55_cluster_own.node.installing | length == 0
  block:
    - name: Start the Cluster service again
      mailops.exchange.cluster_service:
        state: started
        step: >-
          {{ exchange_roll_put_back | combine({'step': 'start_cluster_service', 'object': exchange_roll_turn.node}) }}
      register: exchange55_cluster_joined

    - name: Bring the Exchange group back online
      mailops.exchange.virtual_server: &exchange55_cluster_serving
        state: serving # Online, on a node that can run its version
        group: "{{ item }}"
        update: "{{ exchange55_cluster_update }}" # Only to compare versions
        fallback_node: "{{ exchange55_cluster_first_owners[item] }}" # The group's owner before the update
        directory: {} # Active Directory has no data of Exchange 5.5.
        timeout: "{{ exchange_roll_group_timeout }}"
        step: >-
          {{ exchange_roll_put_back
             | combine(
                 {'step': 'bring_online', 'object': item},
                 {'forecast': exchange55_cluster_forecast} if exchange55_cluster_has_service_pack else {}) }}
      loop: "{{ exchange55_cluster_groups }}"

  # A restart during a hotfix moves the offline group to the other node, and this node may then fail to rejoin.
  rescue:
    - name: Bring the Exchange group online from the other node, if this node has not rejoined
      mailops.exchange.virtual_server: *exchange55_cluster_serving
      loop: "{{ exchange55_cluster_groups }}"
      delegate_to: "{{ exchange_roll_cluster_peers | first | default(inventory_hostname) }}"
      when: exchange55_cluster_joined is failed

    - name: Retry the agents that could not start without the Information Store
      ansible.builtin.include_role: *exchange55_cluster_retry_agents
      when: exchange55_cluster_joined is failed

    - name: Report what could not be restored
      ansible.builtin.fail:
        msg: "{{ exchange_roll_failure }}"

- name: Retry the agents that could not start without the Information Store
  ansible.builtin.include_role: *exchange55_cluster_retry_agents
