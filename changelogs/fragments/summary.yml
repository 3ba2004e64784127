release_summary: |
  An operator who runs Setup may now restart the server, cancel Setup, try again, come late, or take another server first.
  Check mode runs the tasks of the roles, so it reports what a real run would change.

  This release has no breaking changes. It finishes an update that 1.9.0 has begun, and approved plans stay approved. Some runs that
  would have reported a false result now stop: the entries below list them.

  **If your operators install security updates, if a script reads the result of check mode, or if your catalogue file has**
  ``exit_codes`` **or** ``log``, **see** ``docs/upgrading.md``.

  It has not yet updated a real Windows or Exchange server.
