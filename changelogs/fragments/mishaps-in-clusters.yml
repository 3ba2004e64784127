---
bugfixes:
  - cluster_resource - the module reports it if the cluster refuses to take a failed resource offline whose
    ``PersistentState`` is missing or ``0xffffffff``, as on a real cluster.
  - lab - a cluster group whose owner is down can be moved to another node.
  - cluster_resource, cluster_group - a resource that is offline only because of a failure or a failover is taken offline,
    too, so that the next move does not start it on a node of another version.
  - apply - a run upgrades no virtual server on a node that another one has left in this run because its store failed.
  - apply - a task that loses a server which the run has changed waits once for ``mailops_exchange_reach_timeout``, and is
    repeated without starting Setup, a restart or a custom command again.
  - apply - if a node of Exchange 2003 dies while a virtual server is offline for its upgrade, the run brings mail back on the
    previous node after five minutes.
  - apply - the upgrade of a virtual server waits two minutes for a transaction coordinator that is failing over.
  - apply - if only a node that is down can run a virtual server, the rescue waits five minutes for that node.
  - record - the last lines name the node on which the last check has found a virtual server, which
    ``record.json`` has in ``owners``.
  - apply - if the group of Exchange 5.5 fails after the active node's service pack, the run brings it online on an updated
    node.
  - apply - a server up to Exchange 2003 that is lost before its virus scanner has started stops the run, and gets no mail
    without the scanner.
  - apply - the rescue does not wait another two hours to restart a server that has been silent for over an hour.
  - record - the advice for a failed virtual server names the updated node that it may need, even while that node is down.
  - record - after a failed upgrade, ``HALF UPDATED`` no longer says that the virtual server can run only on the updated node.
  - record - a server that is lost before the first wave is named as ``UNREACHABLE``.
  - apply - if Setup leaves the group of Exchange 5.5 offline, the run starts the virus scanner before the group.
