---
argument_specs:
  main:
    short_description: Put a Mailbox server into maintenance mode, restart it, and return it to service
    description:
      - For standalone servers and DAG members with Exchange 2013 and later. The playbook
        C(mailops.exchange.maintenance) calls it.
      - The role C(mailops.exchange.exchange_roll) describes the settings for remote PowerShell, the restart timeout and
        the number of database copies that must remain.
      - It uses your load balancer tasks and the run, wave and server hooks, and respects the maintenance window. It
        refuses to take down the last available Mailbox server of an Active Directory site that has several.
      - Specify the servers with C(--limit), or as a comma-separated list in the extra variable C(maintenance_server).
    options:
      exchange_maintenance_state:
        description:
          - V(restarted) puts the server into maintenance mode, restarts it, and takes it out again. V(entered) keeps it
            in maintenance mode for your own work, and V(left) takes it out. The playbook's extra variable
            C(maintenance) sets it.
        type: str
        choices:
          - restarted
          - entered
          - left
        default: restarted
