---
ancestor: null
releases:
  1.0.0:
    changes:
      release_summary: "The first release installs updates on whole estates of Microsoft\
        \ Exchange, in the right order and with little outage:\n\n* security and cumulative\
        \ updates on Exchange 2013, 2016, 2019 and Subscription Edition, with availability\
        \ groups\n  and Edge Transport servers\n* service packs and hotfixes on Exchange\
        \ 5.5, 2000 and 2003, with their clusters\n\nIt checks every condition first,\
        \ shows its plan for approval, continues after an interruption, and writes\
        \ a change\nrecord. You can rehearse an update on a model of your own servers.\n\
        \n**Tested with** ansible-core 2.18 to 2.22, simulated servers made from Microsoft's\
        \ documents and public recordings, and\nreal programs in place of single parts\
        \ of Windows and AWX: Samba (domain controller and file server), OpenLDAP,\
        \ MIT\nKerberos, PowerShell 7 and ansible-runner.\n\n**Not tested yet with**\
        \ a real Windows, Exchange or AWX. Start with a server whose outage harms\
        \ nobody."
    release_date: '2026-12-24'
  1.1.0:
    changes:
      bugfixes:
        - A domain controller that closes several connections in a row, or restarts,
          no longer stops the upgrade of a virtual server or the preparation of Active
          Directory.
        - A missing or wrong password is reported at once, also shortly after a run.
        - A run that waits for its maintenance window, and the workflow in AWX, fail
          at launch if the backups confirmed with ``stated`` would be too old by then.
          The workflow also fails if the window has ended.
        - A setup log with many different warnings is parsed quickly.
        - Files that are too large, nested too deeply or damaged are refused with
          a message, instead of filling the memory or raising an exception. ``docs/security.md``
          lists the limits.
        - Tasks on the control node and the inventory plugin do not fall back to NTLM
          if another group than ``exchange_servers`` chooses Kerberos.
        - The execution environment gets the headers of the image's own Python, instead
          of those of Python 3.12.
        - apply - a DAG is updated even if the content index of a database has failed
          on every copy.
        - apply - a copy queue that is long for less than two minutes no longer stops
          or refuses the run.
        - apply - a rerun of an approved plan lists the untested mail flow of servers
          that the interrupted run had finished.
        - apply - a run that begins after the end of the maintenance window takes
          no lock unless it has a server to finish.
        - apply - a run with ``--limit`` no longer ends before its first step if a
          server that it leaves out is unreachable.
        - apply - a server that does not respond no longer keeps others in maintenance
          mode, nor does a full drive with ``mailops_exchange_cmdlets=local`` while
          remote PowerShell works.
        - apply - after the end of the maintenance window no package is copied, Active
          Directory is not prepared, and ``before_run`` does not run. Only interrupted
          work is finished.
        - apply - before a failed cumulative update is rerun, one Exchange service
          is started, because setup fails if it has none to stop.
        - apply - each DAG member restarts its Replication service with the original
          ``PreferenceMoveFrequency``, in case Exchange reads it only then.
        - apply - each server's steps and custom tasks run in their own order. A front-end
          of Exchange 2000 or 2003 could get its update before its antivirus was stopped.
        - apply - if the second update of a server fails, the server still gets the
          restart that the first one has asked for.
        - apply - the job of an installer that has ended unobserved is deleted, and
          so is its scheduled task with the password. The same goes for the task of
          a local shell after a crash.
        - apply - the state file of a maintenance that an administrator has ended
          by hand no longer passes preflight checks, overrides the end of the maintenance
          window, or undoes later changes. It is reported and deleted.
        - awx - the global job timeout of AWX no longer kills an update, and no job
          is silent for more than three minutes.
        - awx - the setup no longer fails on credential types of an earlier release,
          and a second run reports no change.
        - catalogue - ``exchange-newest-su`` takes a downloaded update that is newer
          than the collection, and ``verify`` no longer asks to download a package
          that is there.
        - catalogue - a newer update in the folder is refused instead of ignored if
          it does not say its build, or if it is a ``.cab`` next to an older ``.msp``.
          It is no longer taken for the update on which it is based.
        - catalogue - the SHA-256 in a catalogue file also counts if the folder with
          the package is listed after the file.
        - cluster_service - a Cluster service that is still starting is no longer
          stopped unchecked. The module waits for it, and then refuses if the node
          owns a virtual server, another node is down, or an installer is running.
        - database_move - a database that was moved although the response was late
          or lost is reported and recorded as moved, and so are the moves before a
          lost connection. Other steps keep their state before such a change in the
          record, too.
        - doctor - an Edge Transport server that has a domain account gets the advice
          to use a local one.
        - exchange_addon - if another setup is running, the module says so at once,
          and no longer waits half an hour for it.
        - exchange_services - services of Exchange 5.5 are not stopped directly while
          the Cluster service is still stopping.
        - hooks - a custom task that is unreachable is a failure like any other, and
          the server is returned to service.
        - hooks - the next run runs a hook ``after_*`` again that was interrupted
          or has failed.
        - lab - ``doctor`` no longer waits 30 seconds for its first logon to Active
          Directory if the estate has several servers.
        - maintenance - ``mailops_exchange_rehearsal`` without ``--check`` is refused.
          The server was really restarted.
        - maintenance - the playbook uses the load balancer, the hooks and the maintenance
          window, and refuses the last Mailbox server that serves its site. Entering
          a second time changes nothing.
        - packages - Microsoft's SHA-1 signatures on packages for Exchange 2003 and
          earlier are accepted. Such a package without a signature needs its SHA-256
          in a catalogue file, and no longer makes the folder unreadable.
        - plan - ``plan.html`` shows the verdict and the backups of the preceding
          ``preflight`` also if the update is specified by its release or as ``exchange-newest-su``.
        - plan - next to a running ``apply`` it names that run, suggests no second
          one, and leaves its plan files alone.
        - plan - with ``mailops_exchange_sites_at_once``, a server outside of the
          run no longer counts as serving unless its DAG reports it. Such plans may
          have one more wave, and then another digest.
        - playbooks - ``mailops_exchange_hosts`` in the inventory, where Ansible ignores
          it, is refused, and so is a limit that leaves no Exchange server. Such a
          run ended with exit code 0, or took the wrong servers.
        - playbooks - ``mailops_exchange_rehearsal`` and ``mailops_exchange_controllers``
          are refused if they differ between servers.
        - preflight - disk space, clock tolerance, setup account, interfering services,
          catalogue and the way to verify a package are checked with each server's
          own settings.
        - preflight - newer packages in the folder no longer make an old cumulative
          update count as supported.
        - preflight - the placeholder ``YOUR NAME`` is refused in confirmations and
          overrides.
        - server_check - event 7031 of the Frontend Transport service, which maintenance
          mode causes by design, is also recognised by the translated name of that
          service, and does not count as a new error.
        - server_maintenance - a DAG member without its state file is not reported
          as back in service while its Cluster service is stopped or its node is paused.
          A missing field in the state file is tolerated or named.
        - server_maintenance - the update of a DAG in German or another language no
          longer stops after its first member, because the translated result of ``Test-ReplicationHealth``
          is no longer taken for a failure.
        - settings - a setting of the whole run, such as the update, is refused if
          the servers have different values. The value of the first server was used
          in silence. The reference shows the scope of each setting.
        - update_install - an ``.exe`` in ``source`` is no longer given to ``msiexec``.
        - update_install - the ``.exe`` of a security or hotfix update is started
          without ``/norestart``, which it refuses. If it restarts Windows, the run
          waits for the server and goes on, also without an exit code if Windows Installer
          has logged the success. Remedies name its log below ``Logging\Update\msi``.
        - update_package - after a network failure the copy waits until the server
          has released the file.
      deprecated_features:
        - turn_parts, prepare_parts, finish_parts - the roles no longer use these
          filters, which will be removed in 2.0.0. ``turn_parts`` returns one part
          with all steps of the server.
      minor_changes:
        - Modules and filters that only serve the collection's playbooks are marked
          as internal.
        - Python 3.14 is supported by ``make install``, ``make rehearse`` and the
          playbook ``dress_rehearsal``.
        - The action group ``mailops.exchange.shell`` has the modules that take the
          options of Exchange's shell.
        - The manual is shorter, and uses the terms of Exchange, such as DAG, maintenance
          mode, switchover and failback. The first guide installs the newest security
          update.
        - The modules for Active Directory Connector are called ``adc_info``, ``adc_schema_maps``
          and ``adc_upgrade``, and ``host_standing`` is called ``host_status``. Task
          files for a load balancer get ``load_balancing_pool`` and ``load_balancing_drain_timeout``.
          The old names still work.
        - The modules work on hosts with Ansible's connections ``winrm``, ``psrp``
          and ``ssh``, and ignore ``become``. Custom tasks can use ``ansible.windows``
          and ``microsoft.ad`` there.
        - 'apply - ``mailops_exchange_update: windows-updates`` installs what Windows
          Update or WSUS offers, by ``ansible.windows.win_updates``, alone or in the
          same maintenance as a security update. ``pending-restart`` restarts the
          servers for which Windows is waiting.'
        - apply - before the wait for ``mailops_exchange_start_after``, the run logs
          on to each server, and returns to service what an interrupted run has left
          in maintenance mode.
        - awx - ``awx_setup_export_file`` writes the objects as variables for ``infra.aap_configuration``.
        - awx - ``awx_setup_instance_groups`` assigns instance groups to the job templates
          and the inventory.
        - awx - a sync of the project or the inventory is reused for five minutes,
          instead of being repeated before each job.
        - awx - administrators can cancel and relaunch any update. They get the role
          Admin on ``apply`` and ``server_maintenance``, which also lets them edit
          these templates. Rerun the playbook ``awx`` and rebuild the execution environment.
        - awx - an unanswered approval expires after 24 hours (``awx_setup_approval_timeout``).
        - awx - the approval request shows the user downtime, what cannot be undone,
          the time zone, and the effect of a late approval.
        - awx - the surveys always ask for the update, and their questions are reworded.
          The variables keep their names.
        - begin - the inventory for Exchange 2013 and later uses ``psrp``, and a warning
          says if Kerberos' libraries are missing.
        - catalogue - an update can be a task file (``tasks``, ``check``, ``prepare``),
          for a site's own patch tool.
        - doctor - shows one line for each server, each problem once, and how many
          servers are ready.
        - doctor - the ``.msp`` of the Microsoft Update Catalog is named before the
          ``.exe`` of a security update.
        - exchange_roll - the task files ``look``, ``begin``, ``alone``, ``finish``
          and ``close`` are now called ``facts``, ``pre_run``, ``standalone``, ``failback``
          and ``cleanup``, and keep their old names as aliases. Task files and variables
          that were not documented have been renamed or merged. In a copy of ``apply.yml``,
          replace ``servers`` by ``check_inventory`` and ``stand`` by ``final_status``.
        - hooks - the new place ``always`` runs at the end of every run that has begun,
          with its outcome.
        - host_restart - if the web server answers after a restart and WinRM does
          not, the task says so, and names the firewall. The last lines have the manual
          commands even for a server that cannot be read.
        - make install - it also installs ``ansible.windows``.
        - plan - the terminal shows the waves and the user impact. Every step is in
          ``plan.html``, and on the terminal with ``-v`` or ``mailops_exchange_show_plan``.
        - plan, change record - they name newer security updates. The follow-up tasks
          include HealthChecker, and what a release asks for (``afterwards`` in the
          catalogue).
        - playbooks - each one ends with the next command. ``plan`` leads to ``dress_rehearsal``,
          and a failed ``verify`` to ``plan``.
        - playbooks - messages, steps and HTML pages use the usual terms, such as
          DAG, maintenance mode, switchover and preflight check. Keys and digests
          are unchanged; scripts that match sentences may need an update.
        - playbooks - the terminal lists only the checks that need attention, and
          counts the others. ``-v``, jobs of AWX and the HTML pages list all of them.
        - preflight - ``disk_space`` fails if the update could fill the drive of the
          mail queue so far that transport refuses mail (back pressure).
        - preflight - ``services_enabled`` fails before an update of Windows if the
          Windows Update service is disabled.
        - preflight - new warnings name a suspended database copy, an update of Windows
          that may be superseded, and a Group Policy for scripts before a security
          update.
        - roles - the role of each topology has its procedure in ``tasks/main.yml``,
          and ``apply`` runs it. A playbook of your own can call it with a plan (``docs/own-playbooks.md``).
          Without a plan, the role says what to do.
        - server_check - a server component that is inactive since the update stops
          the run (``mailops_exchange_components_failure``).
        - update_install - an update of Windows that a newer one has superseded is
          skipped, and listed as a follow-up task. Exit codes that are HRESULTs are
          printed in hexadecimal.
        - winrm connection - the new logon ``negotiate`` is Kerberos, or else NTLM.
      release_summary: 'The collection works with an existing inventory (``psrp``,
        ``winrm``, ``ssh``, ``become``), and rolls the monthly

        Windows updates and restarts through a DAG. Each topology''s role shows its
        procedure. The output is a third as long, and

        uses Exchange''s own terms.


        This release finishes an update that 1.0.0 has begun, and approved plans stay
        approved. After the upgrade:


        * AWX: rerun the playbook ``awx``, rebuild the execution environment, and
        read the security fixes.

        * Run ``preflight``. It refuses some settings that were ignored, and has new
        checks.

        * For ``windows-updates`` on port 5985, set ``ansible_connection: psrp``,
        ``ansible_psrp_protocol: http``, and ``ansible_psrp_auth: kerberos`` or ``ntlm``.

        * Update scripts that match sentences of the output. Keys of results and files
        are unchanged.


        It has not yet updated a real Windows or Exchange server.

        '
      security_fixes:
        - Texts of Exchange's cmdlets are shown without control codes with ``-vvv``,
          too.
        - With Kerberos chosen, Active Directory is no longer asked by NTLM if there
          is no ticket. Name the domain controller by its full name.
        - awx - a team that is moved or removed in ``awx_setup_teams`` loses its previous
          roles. It could keep launching updates without approval. To remove a team
          that 1.0.0 has configured, run the playbook once with the team and once
          without it.
        - awx - line ends and control characters in an answer to a survey can no longer
          add lines to the text for the approver.
        - awx - no template asks for a limit any more, by which whoever could launch
          ``doctor`` or ``server_maintenance`` could read the passwords of the credentials.
          Rerun the playbook ``awx`` to turn the prompts off, and change these passwords
          if operators must not know them. ``server_maintenance`` now asks for the
          server in its survey (``maintenance_server``), which its schedules have
          to answer.
        - change record - a link or a pipe in its folder no longer makes a run wait
          forever.
        - packages - a signature with SHA-1 or MD5 no longer proves a package of Exchange
          2013 or later.
        - packages - signature, hash and description of a package now come from one
          private copy, so that a file which is exchanged meanwhile cannot pass as
          signed. The copy of installation media on a server must have the Setup.exe
          whose signature was checked.
        - server_maintenance - the name in a server's state file no longer decides
          which server the cmdlets change.
        - winrm - a compressed response no longer passes the limit of 64 MB, an unencrypted
          one is refused in any form, and an error of a gateway no longer turns off
          the protection against account lockout.
        - winrm - variables ``ansible_psrp_*`` are no longer ignored, so that a logon
          or protection that they ask for is not weakened.
    fragments:
      - awx.yml
      - every-month.yml
      - existing-inventory.yml
      - file-limits.yml
      - last-checks.yml
      - logons.yml
      - manual.yml
      - obsolete-state.yml
      - other-languages.yml
      - patch-nights.yml
      - python-3.14.yml
      - roles.yml
      - security-update-packages.yml
      - settings-and-hooks.yml
      - summary.yml
      - terminal.yml
      - wrong-done.yml
    modules:
      - description: 'Internal: Save a server''s pending hooks on that server'
        name: hook_state
        namespace: ''
      - description: 'Internal: Delete the leftovers of interrupted runs from a server'
        name: stale_state
        namespace: ''
      - description: 'Internal: Track an update that is installed by a task file'
        name: update_tasks
        namespace: ''
    objects:
      role:
        - description: 'Internal: Run a step of an update that is a task file'
          name: update_tasks
          namespace: null
    plugins:
      filter:
        - description: 'Internal: The servers on which hooks of a wave or run are
            pending'
          name: pending_hooks
          namespace: null
        - description: 'Internal: The steps of a server by name, for the role of its
            topology'
          name: role_steps
          namespace: null
        - description: 'Internal: Why a custom task of a host was unreachable'
          name: unreachable_task
          namespace: null
        - description: 'Internal: Why an update could not start in its maintenance
            window'
          name: window_problem
          namespace: null
        - description: 'Internal: Refuses a run that would have no Exchange server'
          name: with_servers
          namespace: null
    release_date: '2026-12-26'
