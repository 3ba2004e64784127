---
argument_specs:
  main:
    short_description: Update an Edge Transport server of Exchange 2013 or later
    description:
      - >-
        Drains the transport of a server in the perimeter network, which is not domain-joined, installs the updates,
        restarts it, and resumes the transport. Give it a local account in C(ansible_user).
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
        C(mailops_exchange_windows_categories): The categories that C(windows-updates) installs; V(*) means all.
        Default: V([CriticalUpdates, SecurityUpdates, UpdateRollups]).
      - >-
        C(mailops_exchange_restart_timeout): Seconds allowed for a reboot that the run begins. Default: V(7200).
      - >-
        C(mailops_exchange_components_failure): Whether a newly inactive server component stops the run. One of V(stop),
        V(continue). Default: V(stop).
      - >-
        C(mailops_exchange_mail_test): The recipient of the test messages by SMTP, in place of a system mailbox; V(none)
        turns the mail test off.
      - >-
        C(mailops_exchange_queue_timeout): Seconds to wait for an Edge Transport server's queues to drain. Default:
        V(600).
    examples: |
      ---
      - name: Check, plan, lock and prepare
        ansible.builtin.import_playbook: mailops.exchange.start_run

      - name: Update the servers in the order of the plan
        hosts: exchange_servers_to_update
        serial: 1
        gather_facts: false
        roles:
          - mailops.exchange.exchange_edge

      - name: Fail back, clean up and unlock
        ansible.builtin.import_playbook: mailops.exchange.finish_run
