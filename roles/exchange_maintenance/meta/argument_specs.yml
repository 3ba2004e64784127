---
argument_specs:
  main:
    short_description: Take a Mailbox server out of service, restart it, and return it to service
    description:
      - For Exchange 2013 and later, single servers and members of database availability groups. The playbook
        C(mailops.exchange.maintenance) calls it.
      - The role C(mailops.exchange.exchange_roll) describes the settings for Exchange's cmdlets, the time for a restart and
        the remaining copies of each database.
      - It uses the load balancer and the hooks of runs, waves and servers, keeps to the maintenance window, and refuses the last
        Mailbox server that is in service in its Active Directory site.
      - The servers are named by C(--limit), or by the extra variable C(maintenance_server), several with commas.
    options:
      exchange_maintenance_state:
        description:
          - V(restarted) takes the server out of service, restarts it, and returns it to service. V(entered) leaves it out of
            service for your own work, V(left) ends that. The extra variable C(maintenance) of the playbook sets it.
        type: str
        choices:
          - restarted
          - entered
          - left
        default: restarted
