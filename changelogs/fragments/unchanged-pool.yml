bugfixes:
  - Exchange 2003 - a pool returns to service if its update stops before any member has changed. For a half-updated pool, the last lines say how
    to serve users now.
  - Exchange 2003 - a run whose content is not the approved one no longer takes the serving members of a pool out to finish its update.
