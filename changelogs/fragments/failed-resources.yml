minor_changes:
  - preflight checks - ``quorum`` warns of a Majority Node Set of two nodes without a file share witness, which stops while a node
    is updated. ``cluster_info`` returns that share as ``witness_share``.
  - lab - from three nodes up, Exchange 2003 starts no second virtual server on a node, and a failed resource stays failed when it
    is taken offline. The keys ``second_virtual_server`` and ``failed_resource`` of a cluster switch that off.
bugfixes:
  - apply - a cluster can be updated without a failed resource, also if that still shows Failed after ``cluster res /off``.
  - apply - a virtual server whose disk holds the quorum is updated, and the dress rehearsal includes it. That disk stays online.
  - apply - the refusal of a failed Exchange 5.5 group names the resource, and appears once.
  - apply - the prompt for a service pack of Exchange 5.5 says how to unpack it as its readme does.
  - cluster_group, cluster_resource - if the cluster refuses to start a group, its resources are started one by one. A move waits
    for the pending resources of a group that shows Failed.
  - host_restart, mail_test - a partly online group of Exchange 5.5 counts as in service while its store runs.
  - virtual_server - while the store runs, a resource that has just failed and that mail does not need is not started again.
  - virtual_server - the remedy says to take the resources offline before the move, as KB 328839 does.
