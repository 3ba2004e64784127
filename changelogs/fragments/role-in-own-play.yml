---
bugfixes:
  - roles - if the update of a server fails in your own play, a role such as ``exchange_dag`` ends the run and fails, so that your
    ``rescue`` and ``always`` run. No further batch begins, and ``finish_run`` fails with the reason.
  - roles - a setting in the ``vars`` of your play or of ``start_run`` that would be ignored or half used is
    refused before a server leaves service. Move it into the inventory.
  - start_run - tags that select only some of ``start_run``, your play and ``finish_run`` are refused, and so is an inventory
    without Exchange servers if the playbook has no other plays. Both could end with exit code 0.
  - roles - an ``order`` that differs from the plan's, or ``delegate_to`` on the role, is refused before your
    ``pre_tasks`` run, and the message names that keyword.
  - terminal callback - with ``--diff``, each change is shown under its server and its step.
minor_changes:
  - roles - ``ansible-doc -t role`` shows the playbook of each role, and the settings that matter for it.
  - roles - in your own play, the procedure is no longer shown as skipped before it runs.
  - start_run - a server that an interrupted run has left in maintenance mode returns to service before your play begins, also
    if that play has no tasks before the role.
