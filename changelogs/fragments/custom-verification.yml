bugfixes:
  - apply - custom tasks for ``verify_host`` that have passed are no longer repeated by a rerun, where they could meet a server
    with users. Their result is saved when they end, and counts until the next installer starts.
  - verify - custom tasks for ``verify_host`` that have never run only cause a warning, unless the server provably has its
    update. The same holds for a server that ``--limit`` excludes.
  - apply - ``--limit`` no longer leads past a failed check on a server with Exchange 5.5, or on a node of an excluded cluster.
  - preflight - the setup trial also tests the account for ``mailops_exchange_upgrade_command``, and for an unattended Setup of
    Active Directory Connector. A wrong password used to show only while mail was offline. If only the upgrade command needs the
    account, its fault is a warning in a rerun, and with hooks or replaced steps.
  - apply - an excluded server with Exchange 2003 or earlier that another run is updating only causes a warning, unless it has
    failed a check.
