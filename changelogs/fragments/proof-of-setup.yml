major_changes:
  - apply - up to Exchange 2003, a new version no longer proves that Setup has succeeded. The proof is an exit code, Setup's event,
    the last line in the log of a 5.5 hotfix, or the operator. Without one, mail returns as before. The run then pages the operator,
    and waits before a virtual server comes to the node, before a hotfix, and before the next server.
breaking_changes:
  - apply - tell your operators to follow the new last step of the prompt for Setup, also that of Active Directory Connector and
    Mailbox Manager. It deletes ``confirm-NAME.txt``. Otherwise the run stops after two hours, and ``verify`` fails.
  - apply - a hotfix of Exchange 5.5 fails if its log lacks the line ``User Rights:``. If your logs end otherwise, set
    ``log.success`` in the hotfix's catalogue entry to their last line, or to ``[]``. Remove a ``log.success`` that no log has.
  - update_install, exchange_info, virtual_server - in your own tasks up to Exchange 2003, an operator's Setup that logs no success
    has to be confirmed. ``update_install`` waits for that on a cluster node without a virtual server and before a hotfix,
    ``exchange_info`` with ``expect`` fails without it, and ``virtual_server`` refuses. No playbook needs a new task.
bugfixes:
  - apply - an operator's Setup that died unreported, or crashed while the System log was full, no longer ends with ``done``.
  - apply - a hotfix of Exchange 5.5 that broke off after it had written the registry no longer counts as installed. One that has
    only outlasted the timeout no longer needs a file to be deleted.
  - apply, update_install - no hotfix is installed on a service pack that broke off unwatched, or on another hotfix that has failed.
    ``verify`` fails for both, whatever update is specified.
  - apply - a path in a prompt is no longer wrapped at a hyphen.
  - apply - up to Exchange 2003, a repeated Setup that logs no success keeps Exchange stopped for five minutes, no longer for two
    hours, if the operator neither confirms it nor reports a failure.
