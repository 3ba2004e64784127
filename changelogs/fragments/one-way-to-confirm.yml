---
minor_changes:
  - >-
    confirm - with ``-e check=...``, the playbook stores every check that can be confirmed, such as ``organisation_right``, for
    the update that you name. The last lines of a terminal offer only this playbook. ``stated`` and
    ``mailops_exchange_statements`` work as before.
bugfixes:
  - >-
    preflight - a confirmation that names an update no longer passes ``windows_level``, ``edition``, ``organisation_right``,
    ``setup_account`` or ``connector`` for another update. Confirm the check again for the new update.
