bugfixes:
  - apply - on Exchange 2000 and 2003, a store that was mounted before the update and fails to mount after it stops the run,
    unless ``mailops_exchange_databases_failure`` is ``continue``.
  - preflight - one cluster node's system state backup no longer counts for the others, nor do its errors and shutdowns.
  - preflight - a backup that has ended with event 226 no longer counts as running.
minor_changes:
  - server_check - the option ``only_databases`` checks only whether the databases are mounted.
