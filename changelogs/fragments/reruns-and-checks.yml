bugfixes:
  - apply - a cumulative Windows update as ``.msu`` no longer fails the check after it, because Windows has stopped listing its predecessor.
  - apply - a rerun that is refused for lack of approval first ends maintenance mode on the interrupted server.
  - maintenance - the playbook refuses if it cannot read whether the server is the last Mailbox server in service in its site.
  - preflight - for a database copy that has been unhealthy since its member was updated, ``dag_copies`` no longer adds the advice to wait or to accept fewer copies.
  - change record - the planned restart after a security update counts as changed if it took place between two rounds of Windows updates, as check mode predicts.
