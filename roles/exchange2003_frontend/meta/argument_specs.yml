---
argument_specs:
  main:
    short_description: Update an Exchange 2003 front-end
    description:
      - >-
        Takes all members of a load balancer's pool out of it, updates them in parallel, and puts them back, as in KB
        328839. So each batch of the play is one pool.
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
        C(mailops_exchange_front_end): Whether the server is a front-end.
      - >-
        C(mailops_exchange_load_balanced): The name of the load balancer pool to which the server belongs.
      - >-
        C(mailops_exchange_rotation): How the server is taken out of its load balancer pool: by Windows Network Load
        Balancing (V(auto) or V(nlb)), by your own task files (V(hook)), or not at all (V(none)). Default: V(auto).
      - >-
        C(mailops_exchange_drain_timeout): Seconds allowed for client connections to drain; for an Exchange 2003 pool
        under Network Load Balancing, the default is 60. Default: V(600).
      - >-
        C(mailops_exchange_set_failure): If one member of a pool fails to update, the members that are already updated
        either rejoin it and serve clients (V(serve_with_updated)), or wait outside the pool (V(hold)). Default:
        V(serve_with_updated).
    examples: |
      ---
      - name: Check, plan, lock and prepare
        ansible.builtin.import_playbook: mailops.exchange.start_run

      - name: Update the servers in the order of the plan
        hosts: exchange_servers_to_update
        serial: "{{ hostvars['localhost']['exchange_roll_batches'] | default(1) }}"
        strategy: ansible.builtin.linear
        gather_facts: false
        roles:
          - mailops.exchange.exchange2003_frontend

      - name: Fail back, clean up and unlock
        ansible.builtin.import_playbook: mailops.exchange.finish_run
