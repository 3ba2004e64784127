---
release_summary: |
  A run does no more than it was asked to. ``apply`` can ask before it changes anything, and refuses slips that Ansible ignores, such as
  ``-check``. The suggested next command stays within your limit and your approval. A rollout in stages has one change record.
  ``make rehearse PLAYBOOK=site.yml`` tries a playbook of your own. The guides are half as long, and troubleshooting begins with symptoms.

  This release has no breaking changes. It finishes an update that 1.5.0 has begun, and approved plans stay approved. Some runs that
  would have harmed users, or have reported a false result, now stop: the entries below list them.
  **If you use AWX, or the modules in your own tasks, see** ``docs/upgrading.md``.

  It has not yet updated a real Windows or Exchange server.
