---
minor_changes:
  - A message about a timeout names the setting that raises it, if there is one.
  - server_maintenance - the new option ``service_timeout`` gives transport more time to stop and start. Its default is
    ``mailops_exchange_service_timeout``, and it never shortens a wait.
  - apply - a client protocol that answers HTTP 500 before and after an update is listed as a follow-up task.
bugfixes:
  - apply - Setup of a cumulative update and an installation by Windows Update get four hours instead of two, so that a slow
    server does not stay in maintenance mode. One that hangs is reported two hours later. To keep the old limit, set
    ``mailops_exchange_install_timeout`` to 7200.
  - server_maintenance - ``state=left`` waits up to 30 minutes for remote PowerShell or a domain controller that is late,
    instead of leaving the server in maintenance mode.
  - exchange_services - after a service pack, the store of Exchange 5.5 gets ``mailops_exchange_database_timeout`` (the new
    option ``database_timeout``) to upgrade its databases, instead of ten minutes.
  - The DAG example turns off Kerberos' reverse DNS lookup, and the advice for an unknown server name mentions that lookup.
  - The commands that end somebody else's maintenance of a DAG member also clear ``DatabaseCopyActivationDisabledAndMoveNow``.
  - setup_log_info - the advice for an Active Directory object that already exists also covers a name that is taken.
