---
minor_changes:
  - update_install - ``state=evaluated`` checks a Setup that has ended while no task was watching, and never starts one.
  - interfering_services - ``until_setup`` names services that are only saved, and that ``update_install`` stops when Setup begins.
bugfixes:
  - >-
    apply - a Setup that ends after a kill or a timeout is evaluated by the next run. A failed Setup no longer ends as ``done``,
    and the restart after an operator's Setup is no longer lost.
  - apply - up to Exchange 2003, a run that times out no longer starts antivirus beside an operator's running Setup.
  - apply - if no operator came, the next run no longer enables Exchange services that the site has disabled since.
  - >-
    apply - up to Exchange 2003, a single server's mail scanner runs until the operator is there. The plan says where mail still
    flows unscanned while the run waits.
  - update_install - an operator's ``FAILED.txt`` also counts if the registry shows the update.
