---
breaking_changes:
  - >-
    settings - any setting that is written but does not reach the run now fails ``ready``, and refuses a run that changes servers.
    That includes the settings of a retired host or an empty group, a key that one file has twice with different values, and a
    setting that names an undefined variable. Run ``ready``, and move or delete each line that it names, or end it with ``#
    mailops: not for every run``. Add ``| default('')`` to an optional variable.
  - >-
    exchange_roll - the task files ``start`` and ``main`` fail before ``mailops_exchange_start_after``, which a playbook without
    ``start_run`` ignored. Start that playbook in the window, or add ``-e mailops_exchange_start_after=``.
minor_changes:
  - >-
    apply - the question before the wait for a maintenance window shows the user downtime, and the preflight checks that still
    have to pass. Every question shows the KB numbers.
  - >-
    ready, plan - a name in ``mailops_exchange_keep_services`` that no server has gets a warning.
security_fixes:
  - >-
    settings - no template in the ``group_vars`` and ``host_vars`` next to an importing playbook is evaluated any more.
bugfixes:
  - >-
    apply - a maintenance window or a dry run no longer gets lost in an inventory that Ansible cannot parse, below a misspelt
    ``vars:``, or in a file that Ansible skips, such as ``exchange_servers.yml.txt``.
  - >-
    apply - no update begins before the maintenance window if the control node's clock is set back, or after it if the window ends
    during the hooks before a wave.
  - >-
    apply - a hook between two waves may take four hours. After about half an hour, it ended Ansible with "Exceeded maximum object
    depth".
