---
breaking_changes:
  - >-
    ``update_install`` and ``host_restart`` fail if a DAG would lose quorum, or a database its last usable copy. Other members
    in the same batch count as down. Use ``serial: 1`` and ``server_maintenance``. A member that is not drained gets a warning.
  - >-
    A server stays in maintenance mode while Setup has broken off or a security update is half installed, also with
    ``maintenance=left`` and ``server_maintenance``. ``verify`` fails for it, and ``apply`` refuses updates that do not repair it.
    Finish the installation, or run the cmdlets that the refusal prints.
  - >-
    While somebody else's installer runs, no service is enabled or started, the server is not restarted, and maintenance mode
    neither begins nor ends. The run waits, and fails if the installer does not end. Rerun when it has ended.
  - >-
    While ``mailops_exchange_rehearsal`` is true, your own playbook fails at the plan or at the first module that changes a
    server, instead of really installing. Add ``--check``, or remove the setting.
minor_changes:
  - The terminal and the change record (``restarted``) show each restart, also one that is no step of the plan.
  - host_restart - the option ``only_check`` makes the checks for a restart by other means. A replaced step gets them by itself.
bugfixes:
  - >-
    No playbook restarts a server with Exchange 2013 or later while it serves users. One that an administrator has partly
    returned to service gets its restart in the maintenance window, after it has been drained again.
  - After a failed move of a cluster group or a database, no further move begins.
