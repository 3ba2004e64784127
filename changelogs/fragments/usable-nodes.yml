---
bugfixes:
  - apply - on a cluster of Exchange 2000 or 2003, the run stops before the next node or outage if another virtual server has
    failed, and brings that one online. On Exchange 2003 with three or more nodes, it also stops if a failover has taken the
    target of a move. One rerun finishes.
  - apply - a rerun no longer upgrades an offline virtual server on a node that runs another one, unless the cluster has to share
    a node.
  - apply - after a hotfix of Exchange 2000 has upgraded the databases, the rescue brings mail back on the updated node.
  - apply - the advice for a failed virtual server names a node that can run it, with the command. ``HALF UPDATED`` offers no node
    that is down or taken, and says when no failover is left.
minor_changes:
  - virtual_server - ``state=serving`` tries each node that may run the virtual server once, also without ``fallback_node``.
