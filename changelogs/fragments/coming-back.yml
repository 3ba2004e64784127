minor_changes:
  - apply - mail scanners and other stopped services start before maintenance mode ends, also after a failure. Digests
    of earlier releases still approve such a plan.
  - apply - an unusable file in a package folder, or a mistake in a catalogue file, fails the preflight check
    ``package``, and no longer ends the run at its start. So a server that is out of service comes back first.
  - exchange_info - the option ``unfinished_work`` reports whether an installer is running or a restart is pending,
    whichever update has left it.
  - maintenance - ``maintenance=left`` starts the agents that an interrupted update has stopped, and reports a pending
    restart.
bugfixes:
  - apply - a server that an interrupted run has left in maintenance mode gets its pending restart before it returns to
    service, even weeks later and in a run with other updates.
  - apply - a file that arrives in the package folder during a run no longer stops the run, or makes it skip a restart.
  - apply - a failed Windows update no longer leaves the server in maintenance mode because TiWorker.exe is running.
  - apply - a Windows update whose KB article is no number, as from a third party in WSUS, is installed. If
    ``win_updates`` does not select an offered update, the run names it after two attempts.
  - apply - if the Information Store starts late, the run waits for it before it mounts databases.
  - apply - the last lines say why a server stays in maintenance mode, and have the cmdlet if a DAG's automatic failback
    could not be resumed.
  - change_record - a run that is refused or stopped before it reaches a server repeats which servers the last run has left
    out of service, or a later ``preflight``, ``plan`` or ``verify`` has found so.
  - preflight - TiWorker.exe and TrustedInstaller.exe no longer cause a warning, because the run's own query starts
    them.
