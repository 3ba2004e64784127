---
bugfixes:
  - The last lines of every playbook now begin with the servers that are unreachable, or that somebody has put into maintenance
    mode manually. Before, ``plan``, ``verify``, and a run with nothing to install could end without a word of the latter.
    ``record.json`` has them in ``unreachable`` and ``manual_maintenance``.
  - The last lines name a server as out of service after ``maintenance=entered``, and no longer after ``maintenance=left``.
    They show the command that returns it. ``record.json`` has such servers in ``held_in_maintenance``.
  - A run that is stopped while it puts a server into maintenance mode now names that server as out of service.
  - With an unusable package or catalogue file, ``preflight``, ``plan`` and ``verify`` now read the servers before they fail, so
    that they name those that are out of service, and ``verify`` rewrites its metrics.
  - A long wait for the maintenance window now ends on time. It ended up to three minutes late, and a little later for each
    three minutes that it lasted.
  - verify - no longer asks for the download of an update that Windows Update offers, if its package is in the package folder.
  - apply - deletes the lock of a run that was killed over a week ago, also from a server that needs no update.
  - A server that an interrupted run had only just taken out of maintenance mode is no longer said to have been taken out manually.
minor_changes:
  - The mail of the timer's service in ``docs/unattended.md`` now begins with the last lines of the run.
