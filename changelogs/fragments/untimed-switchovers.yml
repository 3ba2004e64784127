---
bugfixes:
  - >-
    apply - the change record says how many of a database's switchovers were not measured, and the terminal no longer announces a switchover that
    the DAG has already made.
