bugfixes:
  - apply, rehearse, reinstall - check mode runs the tasks of the roles, which takes longer, so that each server that would
    change counts as changed, ``--diff`` shows before and after, and the terminal lists the steps. It also fails where
    the real run would, as for a server whose services are disabled.
