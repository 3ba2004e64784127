minor_changes:
  - awx - ``awx_setup_instance_groups`` assigns instance groups to the job templates and the inventory.
  - awx - ``awx_setup_export_file`` writes the objects as variables for ``infra.aap_configuration``.
  - awx - administrators can cancel and relaunch any update. They get the role Admin on ``apply`` and ``server_maintenance``,
    which also lets them edit these templates. Rerun the playbook ``awx`` and rebuild the execution environment.
  - awx - an unanswered approval expires after 24 hours (``awx_setup_approval_timeout``).
  - awx - the approval request shows the user downtime, what cannot be undone, the time zone, and the effect of a late approval.
  - awx - the surveys always ask for the update, and their questions are reworded. The variables keep their names.
  - awx - a sync of the project or the inventory is reused for five minutes, instead of being repeated before each job.
security_fixes:
  - awx - a team that is moved or removed in ``awx_setup_teams`` loses its previous roles. It could keep launching updates without
    approval. To remove a team that 1.0.0 has configured, run the playbook once with the team and once without it.
bugfixes:
  - awx - the setup no longer fails on credential types of an earlier release, and a second run reports no change.
  - awx - the global job timeout of AWX no longer kills an update, and no job is silent for more than three minutes.
  - A run that waits for its maintenance window, and the workflow in AWX, fail at launch if the backups confirmed with ``stated``
    would be too old by then. The workflow also fails if the window has ended.
  - apply - a rerun of an approved plan lists the untested mail flow of servers that the interrupted run had finished.
  - The execution environment gets the headers of the image's own Python, instead of those of Python 3.12.
