bugfixes:
  - A stopped Exchange 5.5 server, a node out of its cluster, a paused DAG member and a server whose transport service is stopped are
    reported as out of service. If a run has left one so, ``apply`` returns it to service or fails, instead of waiting for its window.
  - A rerun resumes a DAG member that a run could not bring back into its cluster, and is no longer refused for that pause.
  - A DAG member that a run has blocked for activation is reported, and ``apply`` unblocks it, also after more than three weeks.
  - A server that goes down during a run is reported as unreachable, and its dismounted databases as ``NO MAIL``.
  - An interrupted Edge Transport server that takes mail again is no longer reported as out of service.
  - verify, apply - a server whose Exchange services are disabled is not patched, and fails the run at its end. If it is retired,
    override the check ``services_enabled`` for it.
  - apply - a run that starts before its window no longer fails because a colleague has a server in maintenance mode. It says so, and waits.
minor_changes:
  - The last lines name stopped services, offline virtual servers and dismounted databases for which no run is responsible, with
    the commands that bring them back. ``record.json`` has the new keys ``no_mail``, ``server_lacks`` and ``dismounted``.
  - Without the callback ``change_record``, the last task of a failed update or of ``verify`` says who has no mail, who is out of
    service, and the next step.
