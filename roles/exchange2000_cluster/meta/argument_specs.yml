---
argument_specs:
  main:
    short_description: Update one node of an Exchange 2000 cluster
    description:
      - >-
        Moves all groups off the node, stops its Cluster service, installs the update and restarts it, as in KB 328839.
        Then it moves virtual servers to the node, where they upgrade themselves. After the last node, the failover is
        tested and the groups fail back.
      # `make generate` writes the rest of this file, from the settings of the role exchange_roll.
      - >-
        It runs between the playbooks C(mailops.exchange.start_run) and C(mailops.exchange.finish_run), as in the
        example. The first one makes the plan, which decides which steps a server needs. C(mailops.exchange.apply) does
        all three.
      - >-
        If the update of a server fails, the role restores what it can, ends the run and fails. Your C(rescue) and
        C(always) run, and no further batch begins.
      - >-
        These settings matter most for this role. Put them into the inventory, for the group C(exchange_servers). The
        role C(mailops.exchange.exchange_roll) describes all settings in full.
      - >-
        C(mailops_exchange_update): The update to install, or a list in installation order.
      - >-
        C(mailops_exchange_catalogue): The folders with your downloaded packages, and your own catalogue files.
      - >-
        C(mailops_exchange_start_after): The start of the maintenance window, such as V(Saturday 22:00).
      - >-
        C(mailops_exchange_stop_after): The end of the maintenance window.
      - >-
        C(mailops_exchange_approved_plan): The digest (fingerprint) of the approved plan, which you can also pass as
        C(approved_plan).
      - >-
        C(mailops_exchange_statements): Your confirmations of prerequisites that the run cannot check, such as a system
        state backup.
      - >-
        C(mailops_exchange_hooks): Your own task files that run at fixed points, such as before each server's update.
      - >-
        C(mailops_exchange_setup_user): The account that runs Setup.
      - >-
        C(mailops_exchange_install_timeout): Seconds allowed for an installer; if unset, 14400 for a cumulative update
        or Windows Update. Default: V(7200).
      - >-
        C(mailops_exchange_interfering_services): Services to stop during the update, in addition to the known
        antivirus, backup, monitoring and management agents.
      - >-
        C(mailops_exchange_keep_services): Antivirus, backup or other agent services that the run must not stop for the
        update.
      - >-
        C(mailops_exchange_setup_method): Whether Setup runs unattended (V(command)) or manually (V(operator)); V(auto)
        runs it unattended if the update has a command line. Default: V(auto).
      - >-
        C(mailops_exchange_share_user): The account that reads the package share.
      - >-
        C(mailops_exchange_directory): The connection to Active Directory, whose key C(uri) names a domain controller.
      - >-
        C(mailops_exchange_home): Where cluster groups are after the update: on their preferred owner (V(preferred)), on
        the node where they were before (V(as_found)), or wherever the update has moved them (V(stay)). Default:
        V(preferred).
      - >-
        C(mailops_exchange_failover_test): Whether the final failover test moves each virtual server to V(all) of its
        possible owners, to V(one) of them, or to V(none). Default: V(all).
      - >-
        C(mailops_exchange_max_virtual_servers): How many virtual servers a node may run at the same time; V(0) means as
        many as Exchange allows. Default: V(0).
      - >-
        C(mailops_exchange_group_timeout): Seconds allowed for a cluster group to move, go offline or come online.
        Default: V(900).
      - >-
        C(mailops_exchange_lanes): How many DAGs, clusters and standalone servers are updated in parallel; V(0) is
        unlimited. Default: V(0).
      - >-
        C(mailops_exchange_databases_failure): Whether a newly dismounted database stops the run. One of V(stop),
        V(continue). Default: V(stop).
      - >-
        C(mailops_exchange_database_timeout): Seconds allowed for the store of Exchange 5.5 or 2000 to upgrade its
        databases. Default: V(14400).
    examples: |
      ---
      - name: Check, plan, lock and prepare
        ansible.builtin.import_playbook: mailops.exchange.start_run

      - name: Update the servers in the order of the plan
        hosts: exchange_servers_to_update
        serial: 1
        gather_facts: false
        roles:
          - mailops.exchange.exchange2000_cluster

      - name: Fail back, clean up and unlock
        ansible.builtin.import_playbook: mailops.exchange.finish_run
