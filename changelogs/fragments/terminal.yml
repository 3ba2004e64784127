---
minor_changes:
  - playbooks - the terminal lists only the checks that need attention, and counts the others. ``-v``, jobs of AWX and the
    HTML pages list all of them.
  - plan - the terminal shows the waves and the user impact. Every step is in ``plan.html``, and on the terminal with ``-v`` or
    ``mailops_exchange_show_plan``.
  - doctor - shows one line for each server, each problem once, and how many servers are ready.
  - playbooks - each one ends with the next command. ``plan`` leads to ``dress_rehearsal``, and a failed ``verify`` to ``plan``.
  - playbooks - messages, steps and HTML pages use the usual terms, such as DAG, maintenance mode, switchover and preflight
    check. Keys and digests are unchanged; scripts that match sentences may need an update.
bugfixes:
  - plan - ``plan.html`` shows the verdict and the backups of the preceding ``preflight`` also if the update is specified by
    its release or as ``exchange-newest-su``.
