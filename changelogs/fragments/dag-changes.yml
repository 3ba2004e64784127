---
minor_changes:
  - apply - a run no longer pauses a DAG's automatic failback or restarts the Replication service, unless a limit of active
    databases needs that. It blocks a member for activation before its switchovers, and the record lists automatic ones.
  - apply, maintenance - with ``mailops_exchange_standby_copies``, a database with no other target may switch over to a copy that
    is blocked or suspended for automatic activation, or beyond ``MaximumPreferredActiveDatabases``.
  - dag_hold - the state ``saved`` only saves where the databases are active.
  - preflight - the account no longer needs the right to ``Set-DatabaseAvailabilityGroup``.
bugfixes:
  - dag_hold - the module uses ``-SkipDagValidation``, so Exchange leaves quorum model and witness alone.
  - plan - a DAG whose limits of active databases leave no way is refused with a remedy, where it could cause an internal error.
  - Messages name the cause of HTTP 403 from "Require SSL", of a ``win_updates`` that cannot start its scheduled task, and of
    a disjoint DNS suffix.
  - A logon name such as ``exadmin@contoso.example`` works with Kerberos in the domain ``ad.contoso.example``.
