---
bugfixes:
  - cluster_owners - a timeout names the whole limit and the option that raises it, and so does the wait for upgrading databases.
