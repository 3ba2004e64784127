---
minor_changes:
  - >-
    The last lines of every playbook stand alone. They say who has no mail, who is out of service, the cause, and one next step,
    which in AWX names the template to launch. Other messages no longer say which playbook to run. ``record.json`` has the new keys
    ``server_states``, ``without_stand_in`` and ``next_step``, and the ``remedy`` of a problem may be empty.
  - >-
    Before ``apply`` waits for its maintenance window, it lists the preflight checks that would stop it.
  - >-
    Steps that ``mailops_exchange_step_tasks`` replaces also run when a server returns after a failed or interrupted update.
  - >-
    In AWX, any later job of the same template takes over the lock of a dead job, as a relaunch does.
breaking_changes:
  - >-
    ``apply`` no longer waits for its maintenance window while one of its servers is out of service, but fails at once. Do what its
    last lines say, and start it again.
  - >-
    ``apply`` does not update the last Mailbox server of a site while ``--limit`` excludes the other one, and that is in maintenance
    mode. End its maintenance mode, or list it in ``mailops_exchange_dead_members``.
bugfixes:
  - >-
    An interrupted server returns to service whatever ``apply`` is refused for, also for a failed check of another server. If its
    restart is refused, as when the other member of its DAG is down, it returns without it, with a follow-up task, and
    the databases of that member are activated if no mail is lost by that.
  - >-
    A DAG member whose cluster node is paused, and a paused Edge Transport server, are named as out of service without a state file, too.
