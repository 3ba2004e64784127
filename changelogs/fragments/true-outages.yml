bugfixes:
  - change record - whoever has no mail at the end of a run has an open outage, and is not shown as in service. A store that
    did not mount had counted as no outage.
  - change record - a virtual server that a step unexpectedly finds without mail gets a caveat and a follow-up task.
  - change record - if a part of the downtime is unknown, the measured part is shown, with "at least". The move by which a run
    rescues a virtual server no longer makes the downtime unknown.
  - change record - a refused rerun keeps the title, the original versions, the outages and the backup task of its change.
  - last lines - "Mail is available" no longer stands beside ``NO MAIL``, ``NOT MOUNTED``, ``UNKNOWN`` or a failed mail test.
  - change record - the outage of a pool includes the time in which custom tasks for the load balancer drain it.
  - change record - if the hook ``before_installation`` stops Exchange 5.5 with ``exchange_services``, the outage begins then.
