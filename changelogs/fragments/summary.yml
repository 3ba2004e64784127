---
release_summary: |
  The job of KB 328839 works from the manual alone. A hotfix needs only its name and its package, and a service pack of Exchange 2003
  can run unattended outside clusters. What a server shows counts more than what a run has saved, and no advised command confirms
  anything in your name.

  This release has no breaking changes. It finishes an update that 1.7.0 has begun, and approved plans stay approved. Some runs that
  would have harmed users, or have reported a false result, now stop: the entries below list them.
  **If you have Exchange 5.5, or front-ends of Exchange 2003 under Network Load Balancing, see** ``docs/upgrading.md``.

  It has not yet updated a real Windows or Exchange server.
