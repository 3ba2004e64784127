minor_changes:
  - host_restart - with the new option ``cluster_node``, a DAG member is not restarted if its cluster would lose quorum.
bugfixes:
  - apply - a rerun ends maintenance mode on the interrupted server although another server cannot be read, also one of the same DAG. It does not
    restart the server for that if the DAG would lose quorum.
  - apply - the hooks ``before_run`` and ``always`` run also if the first server of the inventory cannot be read.
  - change record - a front-end that has returned to its pool, because another member could not leave it, is no longer reported as out of service.
  - apply - the check after a cumulative Windows update (``.msu``) no longer expects its predecessor, which Windows has stopped listing.
  - apply - a rerun that is refused for lack of approval first ends maintenance mode on the interrupted server.
  - change record - a planned restart counts as changed if it took place between two rounds of Windows updates, as check mode predicts.
  - maintenance - the playbook refuses if it cannot read whether the server is the last Mailbox server in service in its site.
  - preflight - ``dag_copies`` no longer advises to wait or to accept fewer copies if a copy has been unhealthy since its member's update.
