---
bugfixes:
  - Exchange 5.5 - mail runs until the operator of a service pack stops the services, so the hook ``before_installation`` finds them running.
    Before a ``command`` or custom installation tasks, the run still stops them.
  - performance_optimizer - without ``users`` and ``server_type``, or an answer file, it no longer tunes the server as the smallest kind.
    The new check ``optimizer`` warns, and ``verify`` lists it until somebody has run it.
  - exchange_addon - it no longer uses the built-in unpacking, which waits at a dialog. Without ``mailops_exchange_addon_source``
    or your own ``extract``, an add-on becomes a follow-up task (result ``due``).
  - preflight - Exchange 5.5 logs no proof of a backup, so ``backup_databases`` fails until you confirm it. ``backup_running`` warns that it
    sees only NTBackup.
  - preflight - warns of a disabled service before a service pack of Exchange 5.5, and of an offline MSDTC before a hotfix of 2000 or 2003.
  - preflight, verify - no backup is demanded of a front-end whose store is disabled, or of a recovery storage group.
  - cluster_resource - what the System Attendant depends on stays online, such as a disk of a vendor's type.
