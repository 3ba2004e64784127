bugfixes:
  - apply - a cumulative Windows update as ``.msu`` no longer fails the check after it, because Windows has stopped listing its predecessor.
  - apply - a rerun that is refused for lack of approval first ends maintenance mode on the interrupted server.
  - maintenance - the playbook refuses if it cannot read whether the server is the last Mailbox server in service in its site.
