---
minor_changes:
  - preflight - ``disk_space`` fails if the update could fill the drive of the mail queue so far that transport refuses mail (back pressure).
  - preflight - ``services_enabled`` fails before an update of Windows if the Windows Update service is disabled.
  - preflight - new warnings name a suspended database copy, an update of Windows that may be superseded, and a Group Policy for scripts before a security update.
  - server_check - a server component that is inactive since the update stops the run (``mailops_exchange_components_failure``).
  - update_install - an update of Windows that a newer one has superseded is skipped, and listed as a follow-up task. Exit codes that are HRESULTs are printed in hexadecimal.
bugfixes:
  - apply - a copy queue that is long for less than two minutes no longer stops or refuses the run.
  - apply - a DAG is updated even if the content index of a database has failed on every copy.
  - apply - if the second update of a server fails, the server still gets the restart that the first one has asked for.
  - apply - each DAG member restarts its Replication service with the original ``PreferenceMoveFrequency``, in case Exchange reads it only then.
  - apply - before a failed cumulative update is rerun, one Exchange service is started, because setup fails if it has none to stop.
  - update_package - after a network failure the copy waits until the server has released the file.
