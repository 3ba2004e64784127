bugfixes:
  - apply - on Exchange 2000 and 2003, a store that was mounted before the update and fails to mount after it stops the run,
    unless ``mailops_exchange_databases_failure`` is ``continue``.
  - apply - a run is not done if the group of an Exchange 5.5 cluster has failed while the passive node was updated.
  - apply - a rerun still reports a DAG member as out of service whose store has not run since its update.
  - preflight - one cluster node's system state backup no longer counts for the others, nor do its errors and shutdowns.
  - preflight - a backup that has ended with event 226 no longer counts as running.
minor_changes:
  - server_check - the option ``only_databases`` checks only whether the databases are mounted.
