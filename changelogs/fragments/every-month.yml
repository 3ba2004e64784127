---
minor_changes:
  - >-
    apply - ``mailops_exchange_update: windows-updates`` installs what Windows Update or WSUS offers, by
    ``ansible.windows.win_updates``, alone or in the same maintenance as a security update. ``pending-restart`` restarts the
    servers for which Windows is waiting.
  - catalogue - an update can be a task file (``tasks``, ``check``, ``prepare``), for a site's own patch tool.
  - >-
    plan, change record - they name newer security updates. The follow-up tasks include HealthChecker, and what a release
    asks for (``afterwards`` in the catalogue).
