---
bugfixes:
  - Exchange 2013 can be updated, and so can a newer server that is managed through its shell. That shell does not name the
    requesters of component states, so the run reads them from the server's registry.
  - A requester whose name was typed with a trailing blank no longer stops an update.
  - A server that Exchange Setup has left offline no longer counts as in service. ``verify``, ``ready`` and ``apply`` name it, with
    the state ``offline_by_setup`` and the cmdlets that bring it online. Other requesters, and draining transport, get a follow-up task.
  - A DAG member whose ``ServerWideOffline`` is inactive is no longer called paused, and the advice names its requester.
    ``server_maintenance`` no longer counts the database copies of such a member.
  - An Edge Transport server that a person or Setup has taken offline is refused like a paused one, unless the run resumes that
    Setup. The message has the cmdlets for the server's own shell. An override of ``in_service`` lets the run continue.
  - An Edge Transport server that is still offline when its maintenance ends is no longer reported as in service. The run fails,
    or lists a follow-up task if your own tasks may bring the server online. An override of ``in_service`` prevents the failure.
