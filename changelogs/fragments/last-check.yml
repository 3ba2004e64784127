bugfixes:
  - >-
    apply - up to Exchange 2003, the last check also reads the stores and virtual servers that the change has updated. A
    store that has failed since its update, or a virtual server without mail, fails the run, each rerun and ``verify``
    until it is repaired or ``mailops_exchange_databases_failure`` is ``continue``. An older failure gets a follow-up task.
  - apply - check mode ends with a result even without the collection's callbacks.
  - apply - on Server 2003 over RPC, the prompt no longer promises that the console session avoids a restart.
  - >-
    change_record - ``MAIL DOES NOT FLOW`` is among the alarms. The last lines say "Fix the cause" once, name the
    installer's log, and do not offer a command again whose own option was refused.
  - change_record - the page shows the earlier version of an upgraded virtual server, and no double full stops.
