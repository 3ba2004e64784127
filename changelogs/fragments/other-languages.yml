bugfixes:
  - server_maintenance - the update of a DAG in German or another language no longer stops after its first member,
    because the translated result of ``Test-ReplicationHealth`` is no longer taken for a failure.
  - server_check - event 7031 of the Frontend Transport service, which maintenance mode causes by design, is also
    recognised by the translated name of that service, and does not count as a new error.
