minor_changes:
  - apply - with ``mailops_exchange_ask``, it asks at the terminal for the missing confirmations, such as the release notes and a
    backup, and stores them after your ``yes``.
  - apply - a run that will wait for its maintenance window first shows its checks, its user downtime, and whether the approved
    digest fits.
bugfixes:
  - apply - with ``mailops_exchange_ask``, a rerun asks, too. Only what an earlier run has left out of service is returned first.
  - doctor - it fails if the connection account would run Setup of Exchange 2003 or earlier, and is no Exchange administrator.
  - ready - the advised command no longer confirms a setup account that the preflight checks have rejected.
