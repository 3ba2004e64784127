---
bugfixes:
  - >-
    update_install, virtual_server - a server that restarts at a prompt is prepared again. The run stops the Cluster service, moves an
    offline group back, keeps the mail scanner running, and pauses an Edge Transport server. If an offline group cannot return, the
    rescue begins without waiting for the timeout.
  - >-
    apply - if a node is lost after the run has restarted it, a virtual server that is offline for its move or upgrade no longer waits
    two hours for that node.
  - exchange55_cluster - the rescue brings the group online from the other node if the Cluster service of the failed node does not start.
  - The change record counts a restart at a prompt as an outage, and no longer the whole wait that follows it.
  - update_install - the prompts of two servers no longer forbid each other's server.
minor_changes:
  - >-
    update_install - the prompt says how to unpack a downloaded service pack. On a cluster node of Exchange 2003 or earlier, it says not
    to restart first, and in which state of the node Setup may begin. The new result ``restart_outages`` has the times of such restarts
    on other servers of these versions.
  - lab - services start in the order of their dependencies, and the operator begins only when the prompt allows it.
