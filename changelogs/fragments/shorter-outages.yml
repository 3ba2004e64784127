minor_changes:
  - exchange2003_frontend - a pool under Network Load Balancing drains for 60 seconds instead of 600, because nobody can connect
    meanwhile. Set ``mailops_exchange_drain_timeout`` to keep a longer drain.
  - cluster_resource, virtual_server - the store goes offline as late as possible, and the upgrade is noticed sooner.
  - rpc connection - reading large event logs and restricting possible owners are faster.
bugfixes:
  - lab - a rehearsal no longer adds a minute to the outage of a virtual server.
