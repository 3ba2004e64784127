---
minor_changes:
  - server_maintenance, update_install - add the results ``stranded`` and ``stopped_at``, respectively.
  - change record - the failed check ``release_notes`` names its updates in ``to_confirm``.
bugfixes:
  - last lines - an advised command no longer adds a check, such as a missing backup, to a confirmation in your name. The confirmation is offered separately.
  - last lines - check mode names each preflight check that would refuse the real run, also in your own playbook.
  - own playbooks - a heading names the servers of the batch and their outages, also if the batch is smaller than the wave.
  - manual steps - a prompt promises only what the role, the task or the ad hoc command does, and says if the operator has to stay. On Exchange 5.5
    it warns against Ignore and a move of the group, in AWX against Cancel. A reminder no longer looks like a new call.
  - change record - a pool is out of service from the start of its drain. Waiting for an operator while Exchange runs is no downtime. A virtual server
    that comes online after a timeout is not called offline, and a cluster's due backup is listed once.
  - update_install - an ad hoc command saves that a backup and the Performance Optimizer are due after a service pack, as a task does.
