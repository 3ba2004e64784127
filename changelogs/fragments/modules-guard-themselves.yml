minor_changes:
  - modules - an option of your task that another option switches off gets a warning.
  - plan, cluster_resource, virtual_server - warn if ``mailops_exchange_upgrade_command`` is set without its method.
  - update_install - warns if a service pack or cumulative update still awaits its restart.
bugfixes:
  - modules - a task with ``delegate_to`` obeys the settings of the server that it contacts, including forced check mode.
  - modules - a directory's ``timeout`` alone no longer drops ``mailops_exchange_directory``.
  - virtual_server - runs the task's ``command`` unless another method is named. On the wrong node, it names the right one.
  - cluster_service - no longer stops two nodes of a cluster together. In your task, starting a paused node only warns.
  - host_restart - waits for a running MSI installation on Windows Server 2003 and earlier, too.
  - apply - the last working front-end of an Exchange 2000 pool stays in service.
  - apply - a restart that Setup of Exchange 5.5 asks for is a follow-up task.
  - apply - a failed virtual server is no longer told to avoid the only node that can run it.
  - maintenance, reinstall - say that they are not for Exchange 2003 and earlier, and what to run instead.
