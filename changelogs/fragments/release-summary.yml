---
release_summary: |
  A run keeps the last working server for a client protocol in service, and keeps an update that has damaged one server off the others.
  In your own play, a role fails like any other, so ``rescue`` and ``always`` run. The timer's mails have the date of its next update,
  and it can update one week later. The new playbook ``reinstall`` installs a security update again. The manual has one first path:
  ``begin``, ``doctor``, ``ready``, ``apply`` and ``verify``.

  This release has no breaking changes. It finishes an update that 1.4.0 has begun, and approved plans stay approved. Some runs that
  would have harmed users, or have reported a false result, now stop: ``docs/upgrading.md`` lists each with the way past it.
  **If you have a timer, rerun the playbook** ``timer``.

  It has not yet updated a real Windows or Exchange server.
