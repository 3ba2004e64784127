---
minor_changes:
  - client_cover - a partner is no cover if it is declared dead, or if the Windows service of a protocol is stopped. A server outside
    the run that cannot be read no longer hides the fault of another partner.
  - preflight - checks and guards warn if processes, start types, cluster nodes, running backups or a partner's components could not be read.
bugfixes:
  - client_cover - the requester ``HealthApi`` of real servers is recognized, and a health page that answers 401 or 403 is no fault.
  - in_service - the check fails if it cannot read the components of a server, or who has put it into maintenance mode.
  - backup_databases - the check no longer passes if the databases cannot be read. ``organization_info`` then returns null for them.
  - apply - a DAG or database that cannot be read no longer stops a run that does not depend on it.
  - apply - a component that is inactive on purpose, such as ``RecoveryActionsEnabled``, no longer counts as maintenance mode.
  - apply - requesters, services, databases, DAGs and cluster groups are recognized in any letter case.
  - verify - a server whose Front End Transport is disabled on purpose is in service. If only that service has stopped, and a partner
    accepts the mail, there is no ``NO MAIL``.
