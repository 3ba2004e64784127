minor_changes:
  - start_run, finish_run - these new playbooks are the beginning and the end of ``apply``. Between them, your own play can run
    the role of a topology on the group ``exchange_servers_to_update``, with ``serial`` 1 (``docs/own-playbooks.md``).
bugfixes:
  - roles - a play of your own that cannot follow the plan is refused before it takes a server out of service, with the lines to
    write. It used to advise a rerun after a wrong order, and to blame a healthy member of a divided pool.
  - roles - a play that lists the roles of several topologies updates each server only once.
  - with a stdout callback that writes JSON, the collection's own lines go to standard error, so that the output is valid JSON.
  - update_install - after a service pack in a playbook of your own, ``verify`` asks for the new backup, and with Exchange 5.5 for
    the Performance Optimizer. On an Exchange 5.5 cluster, a task without ``peers`` is told to add that option.
