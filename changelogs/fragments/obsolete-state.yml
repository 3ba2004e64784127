---
minor_changes:
  - apply - before the wait for ``mailops_exchange_start_after``, the run logs on to each server, and returns to service
    what an interrupted run has left in maintenance mode.
  - host_restart - if the web server answers after a restart and WinRM does not, the task says so, and names the firewall.
    The last lines have the manual commands even for a server that cannot be read.
bugfixes:
  - apply - the state file of a maintenance that an administrator has ended by hand no longer passes preflight checks,
    overrides the end of the maintenance window, or undoes later changes. It is reported and deleted.
  - apply - the job of an installer that has ended unobserved is deleted, and so is its scheduled task with the password.
    The same goes for the task of a local shell after a crash.
  - apply - a server that does not respond no longer keeps others in maintenance mode, nor does a full drive with
    ``mailops_exchange_cmdlets=local`` while remote PowerShell works.
  - apply - a run with ``--limit`` no longer ends before its first step if a server that it leaves out is unreachable.
  - apply - a run that begins after the end of the maintenance window takes no lock unless it has a server to finish.
  - plan - with ``mailops_exchange_sites_at_once``, a server outside of the run no longer counts as serving unless its DAG
    reports it. Such plans may have one more wave, and then another digest.
  - plan - next to a running ``apply`` it names that run, suggests no second one, and leaves its plan files alone.
  - server_maintenance - a DAG member without its state file is not reported as back in service while its Cluster service
    is stopped or its node is paused. A missing field in the state file is tolerated or named.
