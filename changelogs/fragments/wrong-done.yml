bugfixes:
  - apply - each server's steps and custom tasks run in their own order. A front-end of Exchange 2000 or 2003 could get
    its update before its antivirus was stopped.
  - apply - after the end of the maintenance window no package is copied, Active Directory is not prepared, and
    ``before_run`` does not run. Only interrupted work is finished.
  - playbooks - ``mailops_exchange_hosts`` in the inventory, where Ansible ignores it, is refused, and so is a limit
    that leaves no Exchange server. Such a run ended with exit code 0, or took the wrong servers.
  - playbooks - ``mailops_exchange_rehearsal`` and ``mailops_exchange_controllers`` are refused if they differ between
    servers.
  - maintenance - ``mailops_exchange_rehearsal`` without ``--check`` is refused. The server was really restarted.
  - preflight - the placeholder ``YOUR NAME`` is refused in confirmations and overrides.
security_fixes:
  - awx - line ends and control characters in an answer to a survey can no longer add lines to the text for the
    approver.
