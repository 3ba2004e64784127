bugfixes:
  - DAG - if a member dies while another one is in maintenance mode, the run waits ten minutes for its restart, and then lets
    the other member take over. Users could be without mail for two hours.
  - DAG - a run that is stopping no longer waits two hours for a dead member before it prints its last lines.
  - DAG - no installation starts on a member whose copy could replace the active copy of a dead member, and no database is
    switched over for an update that another member's absence prevents. Bring that member back, and rerun.
  - DAG - after a refused lossless switchover, the run reads whether Exchange has failed over by itself. Its advice no longer
    promises that Safety Net delivers lost messages again, and says to keep the dead member's disks.
  - DAG - a failed and suspended copy is reported with Exchange's error, and the advice is to resume it before any reseed. Other
    remedies that delete or restore something name their price.
  - DAG - a member's activation policy is restored even if the run's block has not reached that member's Active Directory site.
  - DAG - a rerun beside a member that is still in its update says so in one line, and no longer warns of quorum and copies.
  - server_maintenance - ``Redirect-Message`` is always run. Outgoing mail stayed on a server whose internal queues were empty.
minor_changes:
  - DAG - the plan names a witness server that must not restart during the run. If the DAG has lost quorum, the change record
    says that the downtime is unknown.
  - dag_info - a failed copy has Exchange's ``error``.
