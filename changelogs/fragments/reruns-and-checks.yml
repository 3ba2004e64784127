bugfixes:
  - apply - the check after a cumulative Windows update (``.msu``) no longer expects its predecessor, which Windows has stopped listing.
  - apply - a rerun that is refused for lack of approval first ends maintenance mode on the interrupted server.
  - change record - a planned restart counts as changed if it took place between two rounds of Windows updates, as check mode predicts.
  - maintenance - the playbook refuses if it cannot read whether the server is the last Mailbox server in service in its site.
  - preflight - ``dag_copies`` no longer advises to wait or to accept fewer copies if a copy has been unhealthy since its member's update.
