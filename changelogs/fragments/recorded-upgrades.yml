bugfixes:
  - change_record - the upgrade of a virtual server counts for the headline of the record, and with Exchange 2000 also for the rollback text of a stopped run.
  - plan - the measured duration of a move that upgrades a virtual server or its databases is used for such moves, and no longer for ordinary ones.
