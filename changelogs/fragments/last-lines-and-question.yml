minor_changes:
  - "apply, reinstall - ``mailops_exchange_ask: always`` also asks if the output is redirected, and ``begin`` writes it."
  - apply, reinstall - a skipped question is announced on the terminal, and an answer other than yes or no is asked again.
  - ready - before the first update of a DAG, it suggests a pilot. ``verify`` suggests ``ready`` for the next update.
bugfixes:
  - apply, verify - the last lines name the servers that a limit has left out, and lead to a ``verify`` of all servers.
  - apply - after Ctrl-Z, the question takes no keys from the shell.
  - change_record - after Ctrl-C, the last lines also arrive under ``tee``, and if Ansible hangs.
  - change_record - a database that is active on a dead DAG member counts as NO MAIL.
  - change_record - a pool whose members are all out or draining is no longer called always available.
  - change_record - an interruption during the copy of a package no longer reports an unknown downtime.
  - reinstall - the digest of the first installation no longer approves the second. The last lines lead to its own approval.
