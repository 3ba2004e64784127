---
bugfixes:
  - >-
    apply, reinstall, maintenance, start_run - settings in ``group_vars`` or ``host_vars`` next to an importing playbook,
    which Ansible does not pass to the run, were ignored in silence. A run that changes servers is now refused if it
    would use the default instead of ``start_after``, ``stop_after``, ``rehearsal``, ``approved_plan``, ``rehearsed`` or
    ``hosts``, also if one of them names an undefined variable in the ``vars`` of the import. Other losses cause a warning.
  - start_run - a setting as a parameter of a topology's role is refused before the servers are locked.
