---
release_summary: |
  The modules that install, restart or end maintenance mode now check the server themselves, whichever playbook calls them. The last
  lines of every run give each server one state, and you one next step. One playbook sets up a timer, whose mails have the result in
  their subject. A topology's role runs under ``serial: 1`` in a playbook of ten lines.

  This release finishes an update that 1.3.0 has begun, and approved plans stay approved. Units that you have copied from the manual go
  on working. **Some runs that worked are now refused, or fail**: read the breaking changes. ``docs/upgrading.md`` has the steps.

  It has not yet updated a real Windows or Exchange server.
breaking_changes:
  - >-
    A server stays in maintenance mode while Setup has broken off or a security update is half installed, also with
    ``maintenance=left`` and ``server_maintenance``. ``verify`` fails for it, and ``apply`` refuses updates that do not repair it.
    Finish the installation, or run the cmdlets that the refusal prints.
  - >-
    While somebody else's installer runs, no service is enabled or started, the server is not restarted, and maintenance mode
    neither begins nor ends. The run waits, and fails if the installer does not end. Rerun when it has ended.
  - >-
    apply - it no longer waits for its maintenance window while one of its servers is out of service, but fails at once. Do what its
    last lines say, and rerun.
  - >-
    apply - it does not update the last Mailbox server of a site while ``--limit`` excludes the other one, and that is in maintenance
    mode. End its maintenance mode, or list it in ``mailops_exchange_dead_members``.
  - >-
    preflight - the new check ``security_fixes`` fails if a cumulative update would take away fixes of a server's security update.
    Specify ``exchange-newest-su`` after the cumulative update, or override the check.
  - >-
    verify - it fails for a server whose specified Windows updates wait for a restart. Run ``apply``, which restarts it in maintenance
    mode.
  - >-
    verify - with ``exchange-newest-su``, Microsoft Update makes up for an outdated catalogue only for the newest known cumulative
    update, and only for six months. Other servers are now "not known", with a warning. Run the playbook ``catalogue``.
  - >-
    Your own playbooks - ``update_install`` and ``host_restart`` fail if a DAG would lose quorum, or a database its last usable copy.
    Other members in the same batch count as down. Use ``serial: 1`` and ``server_maintenance``.
  - >-
    Your own playbooks - while ``mailops_exchange_rehearsal`` is true, they fail at the plan or at the first module that changes a
    server, instead of really installing. Add ``--check``, or remove the setting.
  - >-
    Your own playbooks - a play with a topology's role that cannot follow the plan, for example in the wrong order, is refused before
    it takes a server out of service. Write the lines that the message shows.
  - >-
    make install - it refuses while a playbook of the installation is running, because that run would mix two releases. Repeat it
    afterwards. If it cannot find the folder of an existing installation, it stops: add ``FOLDER=...``.
major_changes:
  - >-
    The new playbook ``timer`` sets up unattended updates: the vault, the settings and the systemd units. Each run sends a mail whose
    subject is the result, with the change record attached, also after a kill or if the run could not start.
  - >-
    The new playbooks ``start_run`` and ``finish_run`` are the beginning and the end of ``apply``. Between them, your own play can run
    the role of a topology with ``serial: 1``.
  - >-
    The last lines of every playbook say who has no mail, who is out of service, the cause, and one next step, which in AWX names the
    template to launch. ``record.json`` has the new keys ``server_states``, ``without_stand_in`` and ``next_step``, and the ``remedy``
    of a problem may be empty.
minor_changes:
  - >-
    The new playbook ``ready`` runs the preflight checks, makes the plan, and lists what is still to download or to confirm. The new
    playbook ``confirm`` stores that you have read the release notes of a KB number.
  - >-
    The new playbook ``catalogue`` reads the current builds from Microsoft's Security Update Guide. With them, ``verify`` proves whether
    Exchange and Windows are patched, whatever the update source. ``doctor``, ``preflight``, ``plan`` and ``apply`` warn of an outdated
    catalogue.
  - >-
    The new playbook ``packages`` says which update each downloaded file is, and verifies its signature, without any server. The plan
    names packages that fit no server.
  - >-
    The change record of a rerun covers the whole change, with or without an approved digest (``earlier_runs``). It shows each restart
    (``restarted``), and says "unknown" for what no run has observed (``not_known``, ``missing_before``). ``in_service`` is null for a
    server that does not respond.
  - >-
    DAGs - a run no longer pauses the automatic failback or restarts the Replication service, unless a limit of active databases needs
    that. It blocks a member for activation before its switchovers instead. The account no longer needs the right to
    ``Set-DatabaseAvailabilityGroup``.
  - >-
    DAGs - with ``mailops_exchange_standby_copies``, a database with no other target may switch over to a copy that is blocked or
    suspended for automatic activation, or beyond ``MaximumPreferredActiveDatabases``.
  - apply - before it waits for its maintenance window, it lists the preflight checks that would stop it.
  - >-
    Custom tasks - replaced steps also run when a server returns after a failed or interrupted update. The variable
    ``exchange_roll_check_mode`` tells whether the run is in check mode.
  - >-
    Modules - ``host_restart`` has the option ``only_check`` for a restart by other means, and ``dag_hold`` the state ``saved``, which
    only saves where the databases are active.
  - >-
    AWX - any later job of the same template takes over the lock of a dead job. The approval request says for what and when a person is
    needed, and warns if no hook calls that person.
  - The lab's estates have the keys ``waiting_hotfixes`` for a server, and ``revision`` for an offered Windows update.
  - >-
    For contributors - ``make release-check`` checks one commit for a release, and plain ``pytest`` runs the unit tests.
    ``make nightly`` runs a seventh of each large table of tests, and ``make everything`` runs them whole.
bugfixes:
  - >-
    An interrupted server returns to service whatever ``apply`` is refused for. If its restart is refused, as when the other member of
    its DAG is down, it returns without it, with a follow-up task. The databases of that other member are activated if that loses no mail.
  - >-
    No playbook restarts a server with Exchange 2013 or later while it serves users. One that an administrator has partly returned to
    service is drained again first, in the maintenance window.
  - After a failed move of a cluster group or a database, no further move begins.
  - A paused DAG member and a paused Edge Transport server are named as out of service, also without a state file.
  - A pause of a DAG's automatic failback uses ``-SkipDagValidation``, so Exchange leaves quorum model and witness alone.
  - >-
    make install - an upgrade finds the existing folder, and replaces the environment and the collection only when the new ones work. A
    package index, proxy or CA in ``pip.conf`` applies.
  - >-
    preflight - its last lines warn of a security update that Windows Update offers, and that is not in the package folder. With nothing
    to install, it no longer names the release notes of other versions of Exchange.
  - >-
    plan - it no longer says that the preflight checks have not run when they have, calls an update "left out" that it installs, or
    lists an unattended installation as a manual step. A DAG whose limits of active databases leave no way is refused with a remedy.
  - >-
    Packages - the security update of December 2026 can be specified and confirmed by the KB number in its signed package. The links of
    hotfix updates and paid security updates lead to the KB article.
  - >-
    Your own playbooks - a play with the roles of several topologies updates each server only once. After a service pack by
    ``update_install``, ``verify`` asks for the new backup, and with Exchange 5.5 for the Performance Optimizer.
  - verify - it names a Performance Optimizer that is still due, where it said that a run had left services stopped.
  - preflight - it no longer warns that a confirmation expires before the maintenance window if that check is overridden.
  - With a stdout callback that writes JSON, the collection's own lines go to standard error, so that the output is valid JSON.
  - A logon name such as ``exadmin@contoso.example`` works with Kerberos in the domain ``ad.contoso.example``.
  - >-
    Messages name the cause of HTTP 403 from "Require SSL", a ``win_updates`` that cannot start its scheduled task, a disjoint DNS
    suffix, a comma that splits a text in braces, and a missing ``peers`` on an Exchange 5.5 cluster.
  - >-
    AWX - the answer to a survey is no longer recorded as confirmed on the command line. ``verify`` says that a package on a share needs
    an entry in a catalogue file.
