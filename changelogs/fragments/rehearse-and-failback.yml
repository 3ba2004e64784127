minor_changes:
  - lab - ``make rehearse PLAYBOOK=site.yml`` rehearses a playbook of your own. An installed collection has ``--playbook``.
bugfixes:
  - lab - a playbook in ``ARGS`` is refused. It ran after ``apply``, found no server to update, and passed.
  - apply - a failback that Exchange suppresses after three moves in an hour is a follow-up task, if the database is mounted.
  - plan - the rollback of a security update is ``reinstall`` or its removal. The advised restore of the databases would lose mail.
  - lab - an estate with ``exchange-newest-su`` and no package of its own gets the security update of December 2026.
