bugfixes:
  - cluster_service - a Cluster service that is still starting is no longer stopped unchecked. The module waits for it,
    and then refuses if the node owns a virtual server, another node is down, or an installer is running.
  - exchange_services - services of Exchange 5.5 are not stopped directly while the Cluster service is still stopping.
  - exchange_addon - if another setup is running, the module says so at once, and no longer waits half an hour for it.
