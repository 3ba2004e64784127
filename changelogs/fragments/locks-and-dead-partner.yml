bugfixes:
  - locks - after a restart of the control node, a rerun by the same account takes over the locks of the dead run at once. Wherever
    the lock of a run stops another one, the option to take over is printed.
  - apply, maintenance - if a DAG member has died with the active databases, the last lines advise bringing it back first. They also
    have Microsoft's command to mount the other copy, with the amount of log files that this loses, or point to Microsoft's procedure for a lost quorum.
security_fixes:
  - locks - a text in a server's lock file could become a template on the control node if an operator copied the advised option to take over.
    Values in printed commands and settings now stay text. A run's lock expires after four hours without activity, whatever its file says.
