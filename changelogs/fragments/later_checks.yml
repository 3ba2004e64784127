major_changes:
  - apply - since Exchange 2013, an updated server is compared with its baseline again before each later outage and at the end of
    every run, also after a kill. A server that breaks after its own check now fails the run, and no further server is updated.
  - apply - a DAG member is tested with a database that is active on it. If it cannot deliver, its databases are switched over,
    and it stays blocked for activation until a rerun has tested it.
bugfixes:
  - apply - Patch Tuesday no longer clears a failed health check or mail test.
  - verify - a server whose mail test has failed is reported as unhealthy.
