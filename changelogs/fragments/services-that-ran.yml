---
minor_changes:
  - exchange_info - the option ``services`` names the services that ran before an update.
  - mail_test - with the option ``updates``, a failure is saved for later runs.
  - server_check - the aspect ``services`` covers the services that mail needs, and ``remember`` works on every version.
bugfixes:
  - apply - up to Exchange 2003, services that ran before an update are enabled and started after it.
  - apply - up to Exchange 2003, a service that was stopped before the run is a warning, unless a back-end needs it for mail.
  - apply - a manual service that does not start again is a follow-up task.
  - apply - a dead service that mail needs keeps the same update off other servers, in every version.
  - apply - a rerun repeats a failed mail test before it updates the next server.
  - apply - a rerun no longer puts a front-end without IIS back into its pool.
  - apply, verify - a back-end up to Exchange 2003 whose store is disabled is not in service. If it is retired, override ``services_enabled``.
