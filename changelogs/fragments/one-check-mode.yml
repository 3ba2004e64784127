bugfixes:
  - apply, rehearse, reinstall - check mode runs the tasks of the roles, which takes longer, so that each server that would
    change counts as changed, ``--diff`` shows before and after, and the terminal lists the steps.
