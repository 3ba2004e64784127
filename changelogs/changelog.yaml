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
        - A run that waits for its maintenance window, and the workflow in AWX, fail
          at launch if the backups confirmed with ``stated`` would be too old by then.
          The workflow also fails if the window has ended.
        - Files that are too large, nested too deeply or damaged are refused with
          a message, instead of filling the memory or raising an exception. ``docs/security.md``
          lists the limits.
        - apply - after the end of the maintenance window no package is copied, Active
          Directory is not prepared, and ``before_run`` does not run. Only interrupted
          work is finished.
        - apply - each server's steps and custom tasks run in their own order. A front-end
          of Exchange 2000 or 2003 could get its update before its antivirus was stopped.
        - awx - the global job timeout of AWX no longer kills an update, and no job
          is silent for more than three minutes.
        - catalogue - a newer update in the folder is refused instead of ignored if
          it does not say its build, or if it is a ``.cab`` next to an older ``.msp``.
          It is no longer taken for the update on which it is based.
        - maintenance - ``mailops_exchange_rehearsal`` without ``--check`` is refused.
          The server was really restarted.
        - maintenance - the playbook uses the load balancer, the hooks and the maintenance
          window, and refuses the last Mailbox server that serves its site. Entering
          a second time changes nothing.
        - playbooks - ``mailops_exchange_hosts`` in the inventory, where Ansible ignores
          it, is refused, and so is a limit that leaves no Exchange server. Such a
          run ended with exit code 0, or took the wrong servers.
        - playbooks - ``mailops_exchange_rehearsal`` and ``mailops_exchange_controllers``
          are refused if they differ between servers.
        - preflight - the placeholder ``YOUR NAME`` is refused in confirmations and
          overrides.
        - server_maintenance - the update of a DAG in German or another language no
          longer stops after its first member, because the translated result of ``Test-ReplicationHealth``
          is no longer taken for a failure.
        - settings - a setting of the whole run, such as the update, is refused if
          the servers have different values. The value of the first server was used
          in silence. The reference shows the scope of each setting.
        - update_install - the ``.exe`` of a security or hotfix update is started
          without ``/norestart``, which it refuses. If it restarts Windows, the run
          waits for the server and goes on, also without an exit code if Windows Installer
          has logged the success. Remedies name its log below ``Logging\Update\msi``.
      deprecated_features:
        - turn_parts, prepare_parts, finish_parts - the roles no longer use these
          filters, which will be removed in 2.0.0. ``turn_parts`` returns one part
          with all steps of the server.
      minor_changes:
        - Python 3.14 is supported by ``make install``, ``make rehearse`` and the
          playbook ``dress_rehearsal``.
        - The action group ``mailops.exchange.shell`` has the modules that take the
          options of Exchange's shell.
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
        - awx - ``awx_setup_export_file`` writes the objects as variables for ``infra.aap_configuration``.
        - awx - ``awx_setup_instance_groups`` assigns instance groups to the job templates
          and the inventory.
        - awx - administrators can cancel and relaunch any update. They get the role
          Admin on ``apply`` and ``server_maintenance``, which also lets them edit
          these templates. Rerun the playbook ``awx`` and rebuild the execution environment.
        - awx - an unanswered approval expires after 24 hours (``awx_setup_approval_timeout``).
        - catalogue - an update can be a task file (``tasks``, ``check``, ``prepare``),
          for a site's own patch tool.
        - exchange_roll - the task files ``look``, ``begin``, ``alone``, ``finish``
          and ``close`` are now called ``facts``, ``pre_run``, ``standalone``, ``failback``
          and ``cleanup``, and keep their old names as aliases. Task files and variables
          that were not documented have been renamed or merged. In a copy of ``apply.yml``,
          replace ``servers`` by ``check_inventory`` and ``stand`` by ``final_status``.
        - hooks - the new place ``always`` runs at the end of every run that has begun,
          with its outcome.
        - preflight - ``disk_space`` fails if the update could fill the drive of the
          mail queue so far that transport refuses mail (back pressure).
        - preflight - ``services_enabled`` fails before an update of Windows if the
          Windows Update service is disabled.
        - roles - the role of each topology has its procedure in ``tasks/main.yml``,
          and ``apply`` runs it. A playbook of your own can call it with a plan (``docs/own-playbooks.md``).
          Without a plan, the role says what to do.
        - server_check - a server component that is inactive since the update stops
          the run (``mailops_exchange_components_failure``).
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
  1.2.0:
    changes:
      bugfixes:
        - A custom task that includes a missing role is refused. If a variable hides
          it, the run fails, where it ended with 0.
        - A second ``apply`` in one command installs its own updates. It repeated
          the steps of the first one, and ended with 0.
        - Handlers of custom tasks run at once, in maintenance mode and before the
          health checks. They ran when the server was in service again.
        - apply - a rerun ends maintenance mode on the interrupted server although
          another server cannot be read, also one of the same DAG. It does not restart
          the server for that if the DAG would lose quorum.
        - apply - a rerun that is refused for lack of approval first ends maintenance
          mode on the interrupted server.
        - maintenance - the playbook refuses if it cannot read whether the server
          is the last Mailbox server in service in its site.
        - settings - a time such as ``22.30`` is read as 22:30 instead of 22:00, and
          is printed as it was understood. ``22.5``, and offsets that no time zone
          has, are refused.
        - 'settings - an unquoted ``mailops_exchange_backup_age: 24:00``, which YAML
          reads as 1440 hours, is refused, and a notice says what a timeout such as
          ``1:30`` means (ansible-core 2.19 and later).'
        - windows-updates - the categories work on Windows in other languages. ``verify``
          fails if an unknown or mistyped category may have hidden an update.
      minor_changes:
        - Playbooks can follow each other in one command or in a ``site.yml``. Each
          does its whole work.
        - The modules ``server_claim``, ``host_look`` and ``host_note`` are called
          ``server_lock``, ``host_info`` and ``cluster_state_file``. The old names
          still work.
        - '``make practice`` opens a shell in which the commands of the manual reach
          four simulated servers.'
        - 'apply - custom tasks that would end the playbook with a server in maintenance
          mode are refused before the first change, also in includes and roles: ``pause``
          and ``add_host`` where servers are updated, ``meta: end_*``, and a missing
          module or handler.'
        - awx_setup - ``awx_setup_admin_role=false`` revokes the role Admin, with
          which administrators can extract the stored passwords.
        - awx_setup - ``awx_setup_schedule`` launches the workflow each month after
          Patch Tuesday. Administrators then get Admin on the workflow, to cancel
          it.
        - awx_setup - the workflow sends one notification, and its job templates none.
          List those that you also launch alone in ``awx_setup_notifying_templates``.
        - awx_setup - the workflow's first job fixes the dates of the maintenance
          window. Rerun the playbook ``awx``, or administrators cannot relaunch an
          update.
        - host_restart - with the new option ``cluster_node``, a DAG member is not
          restarted if its cluster would lose quorum.
        - make conformance - contract tests check the collection's assumptions about
          Windows on any Windows Server without Exchange, or on the lab.
        - preflight - ``disk_space`` counts 5000 MB on the system drive for ``windows-updates``,
          also towards back pressure.
        - preflight - the new check ``automatic_updates`` warns if a policy lets Windows
          install updates and restart by itself.
        - preflight, rolling_plan, patch_report, estate_file, setup_trial - facts
          that a playbook passes in a wrong form, such as a text instead of a list,
          are refused with the name of the key.
        - 'settings - the maintenance window can recur: ``mailops_exchange_start_after``
          accepts ``22:00`` and ``Saturday 22:00``, ``mailops_exchange_stop_after``
          also ``+6h``, and both a time zone such as ``Europe/Berlin``. A run that
          starts inside the window does not wait for the next one.'
        - windows-updates - Defender's definitions no longer put a server into maintenance
          mode. They are installed only if the accept list has their number.
        - windows-updates - a new .NET Framework is installed only if the accept list
          specifies it, and the category ``*`` brings no upgrade of Windows.
      release_summary: "A month can run by itself, from a systemd timer or an AWX\
        \ schedule, in a recurring maintenance window. A run proves the\nresult of\
        \ Windows updates and custom tasks before it ends with 0, and an approval\
        \ also covers packages and custom tasks.\nPlaybooks can follow each other\
        \ in a ``site.yml``. A server spends less time in maintenance mode.\n\nThis\
        \ release finishes an update that 1.1.0 has begun, and approved plans stay\
        \ approved. After the upgrade:\n\n* Use ansible-core 2.18.1 or later, and\
        \ read the security fixes.\n* AWX: rerun the playbook ``awx``, and rebuild\
        \ the execution environment.\n* Run ``preflight``. ``windows-updates`` now\
        \ needs 5000 MB more on the system drive, and custom tasks that could leave\
        \ a\n  server in maintenance mode are refused.\n\nIt has not yet updated a\
        \ real Windows or Exchange server.\n"
      security_fixes:
        - Active Directory - NTLM is no longer used if Kerberos is chosen for any
          host of the run.
        - ansible-core 2.18.1 or later is required. With 2.18.0, a value in a server's
          registry could run a command on the control node (CVE-2024-11079).
        - apply, maintenance - a host that has the computer name of another server
          is refused, because the cmdlets would change that one.
        - cmdlets - a server's registry no longer chooses where the cmdlet account
          logs on. If neither the inventory nor Active Directory confirms the server's
          name, ``negotiate`` and ``basic`` use its address in the inventory.
        - 'doctor - it no longer starts PowerShell on a server when remote PowerShell
          fails. It suggests ``mailops_exchange_cmdlets: local`` instead.'
        - packages - a file name can no longer change the build of a known update,
          which made ``apply`` and ``verify`` report a missing security update as
          installed. A name that contradicts the catalogue is refused.
        - plan - the digest also covers packages, command lines and custom tasks,
          so a change of these after the approval is refused. Digests of earlier releases
          stay valid for the steps, and ``plan.json`` has them as ``steps_digest``.
        - 'playbooks - ``mailops_exchange_cmdlets: local`` of a first server without
          cmdlets no longer starts PowerShell on another server.'
    fragments:
      - conformance.yml
      - custom-tasks-and-approval.yml
      - doctor-and-settings.yml
      - facts-checked.yml
      - less-waiting.yml
      - manual.yml
      - module-names.yml
      - names-and-packages.yml
      - new-security-updates.yml
      - one-run.yml
      - recorded-upgrades.yml
      - records-and-awx.yml
      - recurring-window.yml
      - reruns-and-checks.yml
      - summary.yml
      - windows-updates.yml
    modules:
      - description: 'Internal: Read the DAGs and mail routes that a plan needs'
        name: layout_info
        namespace: ''
      - description: 'Internal: Lock the servers at the start of a run'
        name: run_lock
        namespace: ''
      - description: 'Internal: Choose the calls of Windows Update, and evaluate their
          results'
        name: windows_update_calls
        namespace: ''
    plugins:
      filter:
        - description: 'Internal: Finds the mistakes in the variables of the role
            awx\_setup'
          name: awx_mistakes
          namespace: null
        - description: 'Internal: Converts a variable of the role awx\_setup to the
            form that AWX takes'
          name: awx_value
          namespace: null
        - description: 'Internal: One value of each result of a loop'
          name: by_item
          namespace: null
        - description: 'Internal: The places at which any server has custom tasks'
          name: custom_places
          namespace: null
        - description: 'Internal: The result that has made a task fail'
          name: failed_item
          namespace: null
        - description: 'Internal: The state of a host after an event of a run'
          name: host_after
          namespace: null
        - description: 'Internal: The hosts that lack a value'
          name: hosts_without
          namespace: null
        - description: 'Internal: The servers that are not in maintenance mode'
          name: in_service
          namespace: null
        - description: 'Internal: The active runs that have locked certain servers'
          name: other_runs
          namespace: null
        - description: 'Internal: The state of a run after an event'
          name: run_after
          namespace: null
        - description: 'Internal: The other Mailbox servers of a site'
          name: site_peers
          namespace: null
        - description: 'Internal: Answers about the facts of a server'
          name: summary
          namespace: null
        - description: 'Internal: Answers about all servers of a run'
          name: survey
          namespace: null
        - description: 'Internal: The current or next maintenance window, as two dates'
          name: window
          namespace: null
    release_date: '2026-12-26'
  1.3.0:
    changes:
      bugfixes:
        - apply - a failed Windows update no longer leaves the server in maintenance
          mode because TiWorker.exe is running.
        - apply - a server that an interrupted run has left in maintenance mode gets
          its pending restart before it returns to service, even weeks later and in
          a run with other updates.
        - maintenance window - ``Saturday 22:00`` to ``Saturday 04:00`` was open for
          150 hours, and is now refused. Write ``Sunday 04:00`` for one night, or
          ``+150h`` to keep the window as it was.
        - modules - in check mode, a task of your own no longer fails for a state
          that an earlier task would have established, such as a stopped Cluster service.
          It reports a change, warns, and lists the state in ``expects``.
        - preflight - an expired certificate no longer blocks Windows updates or a
          pending restart, only updates of Exchange.
        - verify - with ``exchange-newest-su`` or ``newest``, it also fails for a
          server that lacks a known security update which no run would install, such
          as one that needs a paid contract or a later cumulative update.
        - verify - with ``exchange-newest-su`` or ``newest``, it fails while Windows
          Update offers an update of Exchange, and names its KB article and download.
          So a scheduled workflow of AWX no longer succeeds in such a month. An update
          whose KB number is in ``mailops_exchange_windows_reject`` does not fail.
        - windows-updates over ``psrp``, and the first request of the collection's
          own connection, no longer go to a proxy in the control node's environment.
          ``begin`` writes ``ansible_psrp_ignore_proxy``.
      deprecated_features:
        - carry_out - no role uses this internal module any more, and it will be removed
          in 2.0.0. Call each module in a task of its own.
      minor_changes:
        - ansible-doc - only the modules that are meant for your playbooks are listed
          and documented. Internal modules and filters go on working. ``docs/public.yml``
          lists everything that you may rely on.
        - apply - in a maintenance window, the run waits up to two hours for a running
          backup (``mailops_exchange_backup_timeout``), instead of refusing to start.
        - exchange_info - the option ``unfinished_work`` reports whether an installer
          is running or a restart is pending, whichever update has left it.
        - maintenance window - ``Saturday 22h30``, ``UTC+1`` and Windows' names of
          time zones, such as ``W. Europe Standard Time``, are accepted. Windows'
          names need the library ``tzlocal``. If a window is refused, the message
          names the word that is wrong.
        - make install - it also works in the unpacked tarball, and brings the Python
          library ``tzdata``.
        - verify - each server has one verdict, which is patched, missing something,
          or not known. The terminal, ``patches.html``, the change record, the exit
          code and the new metric ``exchange_patch_verdict`` show it.
        - verify - with ``exchange-newest-su`` or ``newest``, Windows Update is asked
          for updates of Exchange also without ``windows-updates``, if the connection
          allows it.
      release_summary: "``verify`` gives each server one verdict: patched, missing\
        \ something, or not known. After a failure or an interruption,\na server with\
        \ Exchange 2013 or later comes back even if a package is unusable or another\
        \ server cannot be read. A run\ninstalls only packages that are proved to\
        \ be updates, and that its plan has seen.\n\n**verify now fails where 1.2.0\
        \ succeeded**, if you specify ``exchange-newest-su`` or ``newest``. Your timer's\
        \ mail and\nAWX's workflow then report a failure, too:\n\n* Windows Update\
        \ offers an update of Exchange, even one that the collection does not know.\
        \ Download and install it. To go\n  without it, put its KB number into ``mailops_exchange_windows_reject``.\n\
        * A server lacks a known security update that no run would install, because\
        \ it needs a paid contract or a later\n  cumulative update. To accept that,\
        \ specify one release, such as ``exchange-2026-10-su``, which gives a warning.\n\
        \nThis release finishes an update that 1.2.0 has begun, and approved plans\
        \ stay approved. After the upgrade:\n\n* Run ``make install`` again, or rebuild\
        \ the execution environment, to get the library ``tzlocal``.\n* Run ``preflight``.\
        \ It refuses a package that only its file name identifies, and shows the two\
        \ lines that accept a\n  genuine one.\n* A maintenance window from ``Saturday\
        \ 22:00`` to ``Saturday 04:00`` is now refused. Write ``Sunday 04:00``.\n\
        * If you use the timer, add ``exchange@preflight.timer`` and take the new\
        \ service from ``docs/unattended.md``.\n\nIt has not yet updated a real Windows\
        \ or Exchange server.\n"
      security_fixes:
        - apply - packages, installation media and custom tasks that change after
          the plan are no longer copied or included.
        - conformance tests - ``make conformance INVENTORY=FILE`` installs only what
          the tests need, verified against hashes, and without impacket.
        - conformance tests - a traceback no longer shows the administrator's password.
        - package folder - a file counts as an update only by its signed metadata,
          or by its SHA-256 in a catalogue file. Before, any program signed by Microsoft
          passed if it had an update's file name. If a genuine package is refused,
          the message has the two lines that accept it.
        - packages and installation media - a file name with a backslash could replace
          any file on the servers. Such names are refused.
        - plan - the digest covers all files of a role, all files of installation
          media on the control node, and all characters of a command line, so a new
          password in one needs a new approval. Digests of earlier releases stay valid.
        - security page - it says who may write to the package folder, to shares and
          to the timer's vault. Whoever can write to a share with installation media
          can run code as the setup account, even with ``mailops_exchange_copy_medium``.
        - windows-updates - line breaks in categories and error texts no longer reach
          the output, where they could pose as lines of the run.
    fragments:
      - 1.3.0.yml
      - beliefs.yml
      - board-pages.yml
      - coming-back.yml
      - installation.yml
      - large-sites.yml
      - maintenance-window.yml
      - own-tasks.yml
      - proved_content.yml
      - public.yml
      - rejected-definitions.yml
      - verdict.yml
      - year.yml
    release_date: '2026-12-28'
  1.4.0:
    changes:
      breaking_changes:
        - A server stays in maintenance mode while Setup has broken off or a security
          update is half installed, also with ``maintenance=left`` and ``server_maintenance``.
          ``verify`` fails for it, and ``apply`` refuses updates that do not repair
          it. Finish the installation, or run the cmdlets that the refusal prints.
        - While somebody else's installer runs, no service is enabled or started,
          the server is not restarted, and maintenance mode neither begins nor ends.
          The run waits, and fails if the installer does not end. Rerun when it has
          ended.
        - 'Your own playbooks - ``update_install`` and ``host_restart`` fail if a
          DAG would lose quorum, or a database its last usable copy. Other members
          in the same batch count as down. Use ``serial: 1`` and ``server_maintenance``.'
        - Your own playbooks - a play with a topology's role that cannot follow the
          plan, for example in the wrong order, is refused before it takes a server
          out of service. Write the lines that the message shows.
        - Your own playbooks - while ``mailops_exchange_rehearsal`` is true, they
          fail at the plan or at the first module that changes a server, instead of
          really installing. Add ``--check``, or remove the setting.
        - apply - it does not update the last Mailbox server of a site while ``--limit``
          excludes the other one, and that is in maintenance mode. End its maintenance
          mode, or list it in ``mailops_exchange_dead_members``.
        - apply - it no longer waits for its maintenance window while one of its servers
          is out of service, but fails at once. Do what its last lines say, and rerun.
        - 'make install - it refuses while a playbook of the installation is running,
          because that run would mix two releases. Repeat it afterwards. If it cannot
          find the folder of an existing installation, it stops: add ``FOLDER=...``.'
        - preflight - the new check ``security_fixes`` fails if a cumulative update
          would take away fixes of a server's security update. Specify ``exchange-newest-su``
          after the cumulative update, or override the check.
        - verify - it fails for a server whose specified Windows updates wait for
          a restart. Run ``apply``, which restarts it in maintenance mode.
        - verify - with ``exchange-newest-su``, Microsoft Update makes up for an outdated
          catalogue only for the newest known cumulative update, and only for six
          months. Other servers are now "not known", with a warning. Run the playbook
          ``catalogue``.
      bugfixes:
        - A logon name such as ``exadmin@contoso.example`` works with Kerberos in
          the domain ``ad.contoso.example``.
        - After a failed move of a cluster group or a database, no further move begins.
        - An interrupted server returns to service whatever ``apply`` is refused for.
          If its restart is refused, as when the other member of its DAG is down,
          it returns without it, with a follow-up task. The databases of that other
          member are activated if that loses no mail.
        - No playbook restarts a server with Exchange 2013 or later while it serves
          users. One that an administrator has partly returned to service is drained
          again first, in the maintenance window.
        - With a stdout callback that writes JSON, the collection's own lines go to
          standard error, so that the output is valid JSON.
        - make install - an upgrade finds the existing folder, and replaces the environment
          and the collection only when the new ones work. A package index, proxy or
          CA in ``pip.conf`` applies.
      major_changes:
        - The last lines of every playbook say who has no mail, who is out of service,
          the cause, and one next step, which in AWX names the template to launch.
          ``record.json`` has the new keys ``server_states``, ``without_stand_in``
          and ``next_step``, and the ``remedy`` of a problem may be empty.
        - 'The new playbook ``timer`` sets up unattended updates: the vault, the settings
          and the systemd units. Each run sends a mail whose subject is the result,
          with the change record attached, also after a kill or if the run could not
          start.'
        - 'The new playbooks ``start_run`` and ``finish_run`` are the beginning and
          the end of ``apply``. Between them, your own play can run the role of a
          topology with ``serial: 1``.'
      minor_changes:
        - AWX - any later job of the same template takes over the lock of a dead job.
          The approval request says for what and when a person is needed, and warns
          if no hook calls that person.
        - Custom tasks - replaced steps also run when a server returns after a failed
          or interrupted update. The variable ``exchange_roll_check_mode`` tells whether
          the run is in check mode.
        - DAGs - a run no longer pauses the automatic failback or restarts the Replication
          service, unless a limit of active databases needs that. It blocks a member
          for activation before its switchovers instead. The account no longer needs
          the right to ``Set-DatabaseAvailabilityGroup``.
        - DAGs - with ``mailops_exchange_standby_copies``, a database with no other
          target may switch over to a copy that is blocked or suspended for automatic
          activation, or beyond ``MaximumPreferredActiveDatabases``.
        - Modules - ``host_restart`` has the option ``only_check`` for a restart by
          other means, and ``dag_hold`` the state ``saved``, which only saves where
          the databases are active.
        - The change record of a rerun covers the whole change, with or without an
          approved digest (``earlier_runs``). It shows each restart (``restarted``),
          and says "unknown" for what no run has observed (``not_known``, ``missing_before``).
          ``in_service`` is null for a server that does not respond.
        - The new playbook ``catalogue`` reads the current builds from Microsoft's
          Security Update Guide. With them, ``verify`` proves whether Exchange and
          Windows are patched, whatever the update source. ``doctor``, ``preflight``,
          ``plan`` and ``apply`` warn of an outdated catalogue.
        - The new playbook ``packages`` says which update each downloaded file is,
          and verifies its signature, without any server. The plan names packages
          that fit no server.
        - The new playbook ``ready`` runs the preflight checks, makes the plan, and
          lists what is still to download or to confirm. The new playbook ``confirm``
          stores that you have read the release notes of a KB number.
      release_summary: "The modules that install, restart or end maintenance mode\
        \ now check the server themselves, whichever playbook calls them. The last\n\
        lines of every run give each server one state, and you one next step. One\
        \ playbook sets up a timer, whose mails have the result in\ntheir subject.\
        \ A topology's role runs under ``serial: 1`` in a playbook of ten lines.\n\
        \nThis release finishes an update that 1.3.0 has begun, and approved plans\
        \ stay approved. Units that you have copied from the manual go\non working.\
        \ **Some runs that worked are now refused, or fail**: read the breaking changes.\
        \ ``docs/upgrading.md`` has the steps.\n\n**After the upgrade:**\n\n* If you\
        \ have systemd units that you have copied from the manual: The units continue\
        \ to work. If you want the\n  timer's mails, replace the units: run the playbook\
        \ ``timer`` with ``--vault-password-file .vault-password``,\n  so that the\
        \ playbook can read your vault. It keeps your vault, window and override,\
        \ and disables the old\n  timers. See ``docs/unattended.md``.\n* If you have\
        \ an installation with ``KERBEROS=no``: When you upgrade, run ``make install``\
        \ with ``KERBEROS=no``\n  again. It may also ask you to specify ``FOLDER``.\n\
        \nIt has not yet updated a real Windows or Exchange server.\n"
    fragments:
      - 1.4.0.yml
    release_date: '2026-12-29'
  1.5.0:
    changes:
      bugfixes:
        - A DAG member that a run has blocked for activation is reported, and ``apply``
          unblocks it, also after more than three weeks.
        - A stopped Exchange 5.5 server, a node out of its cluster, a paused DAG member
          and a server whose transport service is stopped are reported as out of service.
          If a run has left one so, ``apply`` returns it to service or fails, instead
          of waiting for its window.
        - In a clone by Git for Windows, ``make`` and the playbooks say that its symbolic
          links are lost, and how to clone it again.
        - apply - a server stays in service if a fault of its partners has made it
          the last one for a client protocol or for incoming mail. ``preflight`` warns
          of that, and ``ready`` fails. To accept the outage, override the new check
          ``client_cover``.
        - apply - a server whose health pages the update has broken stays out of its
          load balancer's pool, if another member is in it. Repair it and rerun, or
          run ``maintenance=left``.
        - apply - while an updated server still fails the health check ``web``, ``databases``,
          ``copies`` or ``components``, a rerun no longer begins the same update on
          a further server, and ``ready`` fails (preflight check ``earlier_health``).
          Repair the server, or set that health check to ``continue``.
        - catalogue - a row that cannot be understood no longer keeps the file from
          being written. It is named, and ``verify`` reports the servers that it may
          concern as not known (``unclear_row``).
        - catalogue - the limit of 15 minutes includes headers and redirects, the
          body of a redirect is not read, and no redirect may lead from https to http.
        - locks - after a restart of the control node, a rerun by the same account
          takes over the locks of the dead run at once. Wherever the lock of a run
          stops another one, the option to take over is printed.
        - locks - servers that the inventory has by IP address or alias are told apart
          by their computer names. ``maintenance=left`` for one server no longer releases
          the lock of another, a run with ``--limit`` locks the excluded members,
          and printed cmdlets name the computer.
        - preflight - the check ``setup_running`` names every installer for which
          ``apply`` would wait, and fails while Windows Installer applies a patch.
        - roles - a setting in the ``vars`` of your play or of ``start_run`` that
          would be ignored or half used is refused before a server leaves service.
          Move it into the inventory.
        - roles - an ``order`` that differs from the plan's, or ``delegate_to`` on
          the role, is refused before your ``pre_tasks`` run, and the message names
          that keyword.
        - roles - if the update of a server fails in your own play, a role such as
          ``exchange_dag`` ends the run and fails, so that your ``rescue`` and ``always``
          run. No further batch begins, and ``finish_run`` fails with the reason.
        - start_run - tags that select only some of ``start_run``, your play and ``finish_run``
          are refused, and so is an inventory without Exchange servers if the playbook
          has no other plays. Both could end with exit code 0.
        - timer - the answer "no" no longer overrides the check ``backup_system_state``.
          A rerun of the playbook removes such an override, so you then have to confirm
          the backup before each window, or give a reason.
        - verify, apply - a server whose Exchange services are disabled is not patched,
          and fails the run at its end. If it is retired, override the check ``services_enabled``
          for it.
      minor_changes:
        - Module options with cryptic names have plain aliases, such as ``redirect_to``
          for ``hand_to`` and ``warn_only`` for ``tell_only`` in ``server_maintenance``.
          ``ansible-doc`` lists them. The old names keep working.
        - The last lines name stopped services, offline virtual servers and dismounted
          databases for which no run is responsible, with the commands that bring
          them back. ``record.json`` has the new keys ``no_mail``, ``server_lacks``
          and ``dismounted``.
        - awx - there is a job template for ``ready``, and ``awx_setup_delay`` launches
          the monthly workflow one week later.
        - confirm - ``-e backup=system_state`` stores the confirmation of a backup,
          and ``ready`` prints that command.
        - doctor - it makes each kind of reading that ``apply`` relies on, including
          the objects of the DAG, and fails if an answer that an update needs cannot
          be read. The module ``connection_doctor`` has the new option ``web_port``.
        - manual - ``first-real-server.md`` is now part of ``first-update.md``, ``existing-inventory.md``
          of ``inventory.md``, and ``verify.md`` and ``current-builds.md`` of ``every-month.md``.
          ``speed.md`` is in ``docs/development``.
        - reinstall - the new playbook installs the same security update again on
          the servers that ``--limit`` names, which is Microsoft's first cure for
          a broken OWA or ECP. The next step after a failed web check names it.
        - timer - ``timer_delay=yes`` updates one week later each month.
      release_summary: "A run keeps the last working server for a client protocol\
        \ in service, and keeps an update that has damaged one server off the others.\n\
        In your own play, a role fails like any other, so ``rescue`` and ``always``\
        \ run. The timer's mails have the date of its next update,\nand it can update\
        \ one week later. The new playbook ``reinstall`` installs a security update\
        \ again. The manual has one first path:\n``begin``, ``doctor``, ``ready``,\
        \ ``apply`` and ``verify``.\n\nThis release has no breaking changes. It finishes\
        \ an update that 1.4.0 has begun, and approved plans stay approved. Some runs\
        \ that\nwould have harmed users, or have reported a false result, now stop:\
        \ the bugfixes below list them.\n**If you have a timer, rerun the playbook**\
        \ ``timer``.\n\n**After the upgrade:**\n\n* If you have an interrupted update,\
        \ after which the control node was restarted: When you rerun the update,\n\
        \  ``apply`` prints an option for taking over the old run's locks. Rerun with\
        \ that option.\n\nIt has not yet updated a real Windows or Exchange server.\n"
      security_fixes:
        - locks - a text in a server's lock file could become a template on the control
          node if an operator copied the advised option to take over. Values in printed
          commands and settings now stay text. A run's lock expires after four hours
          without activity, whatever its file says.
        - make install - it no longer runs the Python of a saved folder that belongs
          to another account, but names that folder and leaves it alone. ``FOLDER=...``
          still upgrades it.
        - timer - a proxy's password with a character such as ``#`` no longer gets
          into the unit or a mail. Mails also leave out the lines that Ansible quotes
          from a broken YAML file, which may have a password.
        - timer - the vault's password file is added to ``.gitignore``. Rerun the
          playbook in a folder of release 1.4.0, which also warns if Git already has
          that file.
    fragments:
      - advice-after-failures.yml
      - client-cover.yml
      - doctor-readings.yml
      - failed-health-checks.yml
      - group-spelling.yml
      - installation.yml
      - locks-and-dead-partner.yml
      - manual.yml
      - option-aliases.yml
      - other-installers.yml
      - reinstall.yml
      - release-summary.yml
      - role-in-own-play.yml
      - security-update-guide.yml
      - server-names.yml
      - server-states.yml
      - timer.yml
      - untimed-switchovers.yml
    release_date: '2026-12-29'
  1.6.0:
    changes:
      bugfixes:
        - A server that is stopped on purpose no longer hides the next step.
        - Beside an approved digest, the next step has the approved servers, a return
          to service alone, or a new plan.
        - In AWX, the next step names a template and the answers to its survey, and
          no option that AWX would drop.
        - With Kerberos, a network outage during a wait no longer counts as a refused
          password, which left the server out of service.
        - adc_upgrade - a second run reports no change.
        - apply - a DAG or database that cannot be read no longer stops a run that
          does not depend on it.
        - apply - a component that is inactive on purpose, such as ``RecoveryActionsEnabled``,
          no longer counts as maintenance mode.
        - apply - requesters, services, databases, DAGs and cluster groups are recognized
          in any letter case.
        - apply - transport that a killed run has left stopped at the end of maintenance
          mode is started by the next run, however late that is.
        - apply - with ``-e mailops_exchange_start_after=``, the end of the maintenance
          window keeps the time zone of the inventory's start.
        - apply, maintenance - a failback that Exchange suppresses after three moves
          in an hour is a follow-up task, if the database is mounted.
        - apply, reinstall, maintenance - refuse ``-check``, an exclusion such as
          ``--limit '!EX1'`` that leaves ex1 in the run, and ``-e start_after`` or
          ``stop_after`` without their prefix. Ansible ignores these, so servers were
          updated against the operator's intent.
        - backup_databases - the check no longer passes if the databases cannot be
          read. ``organization_info`` then returns null for them.
        - change record - a server with Exchange 2003 or earlier that runs again after
          a failed Setup is not called unavailable.
        - client_cover - a partner is no cover if it is declared dead, or if the Windows
          service of a protocol is stopped. A server outside the run that cannot be
          read no longer hides the fault of another partner.
        - client_cover - the requester ``HealthApi`` of real servers is recognized,
          and a health page that answers 401 or 403 is no fault.
        - cluster_group - an empty ``node`` without ``state`` is refused. It took
          the group offline.
        - cluster_group, cluster_owners, cluster_resource, host_restart - a host that
          does not respond is reported as unreachable at once, unless it may be restarting.
        - confirm - a file of confirmations in a legacy code page gets a warning.
          Letters in its names were dropped in silence.
        - database_move - an empty list of moves changes nothing, and no longer fails.
        - doctor - no longer fails for the package of a security update that needs
          a paid contract.
        - host_restart - all nodes of a cluster with Exchange 2003 or earlier are
          no longer restarted together while a virtual server is online.
        - in_service - the check fails if it cannot read the components of a server,
          or who has put it into maintenance mode.
        - lab - a playbook in ``ARGS`` is refused. It ran after ``apply``, found no
          server to update, and passed.
        - lab - an estate with ``exchange-newest-su`` and no package of its own gets
          the security update of December 2026.
        - maintenance - if Exchange suppresses a switchover, the remedy is to wait,
          or a command that skips this limit.
        - own playbooks - ``mailops_exchange_update`` on the import of ``start_run``
          works again, as in 1.4.0.
        - own playbooks - after a rescued failure, a later play for the remaining
          servers no longer begins.
        - own playbooks - custom tasks that notify no handler no longer run the handlers
          of your play in the middle of the update.
        - own playbooks - the last lines name a rescued task of yours that has kept
          a server from its update.
        - plan - the rollback of a security update is ``reinstall`` or its removal.
          The advised restore of the databases would lose mail.
        - ready - fails if ``apply`` would be refused because of a server that ``--limit``
          excludes.
        - reinstall - if its installer fails after an interruption, the playbook that
          returns the server fails, too.
        - reinstall - the event of the first installation does not prove the second,
          and a page that still fails is a follow-up task.
        - reinstall - the next step keeps the limit. It used to be an ``apply`` of
          all servers.
        - verify - a server whose Front End Transport is disabled on purpose is in
          service. If only that service has stopped, and a partner accepts the mail,
          there is no ``NO MAIL``.
      minor_changes:
        - A refused logon is reported as that. ``record.json`` has the new keys ``logon_refused``
          and ``updated_together``.
        - New installations get pyspnego 0.12.2 or later, because earlier releases
          fail with Kerberos if the domain spells the account in another letter case.
          They are still accepted.
        - The next step names only the servers that have to return to service, and
          says which further servers it updates.
        - apply - before it waits for its window, it reports the failing pages of
          a server that it has returned, and puts a repaired server back into its
          pool.
        - apply, reinstall - with ``mailops_exchange_ask``, they ask at a terminal
          before they change anything. ``begin`` turns it on in new inventories.
        - awx - administrators get the template ``reinstall``. It and ``server_maintenance``
          can ignore the maintenance window.
        - change record - a rollout in stages has one record, which includes the pilot's
          update, outages and follow-up tasks.
        - change record - the last lines and the new key ``half_updated`` say where
          a virtual server of a half-updated cluster must stay.
        - cluster_group, cluster_owners, cluster_info, virtual_server - a node can
          be specified by its FQDN.
        - exchange_info, cluster_info, directory_info - ``expect`` takes a build as
          ``7226``, ``7226.6`` or ``6.5.7226.6``.
        - lab - ``lab/estates/sites`` has five usual sites for ``make practice``.
          Hosts have the keys ``denied_pages`` and ``switched_off``.
        - lab - ``make rehearse PLAYBOOK=site.yml`` rehearses a playbook of your own.
          An installed collection has ``--playbook``.
        - modules - more settings count in your own tasks if you have set them, such
          as ``mailops_exchange_upgrade_command``, ``mailops_exchange_shell``, ``mailops_exchange_web_port``
          and ``mailops_exchange_verify_package``. The task wins.
        - plan, apply - a follow-up task names the newest supplied security update
          that a server without the paid updates lacks.
        - preflight - checks and guards warn if processes, start types, cluster nodes,
          running backups or a partner's components could not be read.
        - preflight - since Exchange 2013, a recent incremental or differential backup
          of a database counts if Exchange has recorded an earlier full one. ``organization_info``
          returns their times.
        - ready - one ``confirm`` command has all missing confirmations that would
          last until the maintenance window.
        - ready, apply - warn if the ticket of ``kinit`` ends before the update does.
          An expired ticket is named as the cause.
        - ready, apply, verify - the terminal does not repeat a plan that you have
          just seen. ``ready`` lists its problems once, in its last lines. ``verify``
          shows no plan, and names ``patches.html``.
        - timer - the questions tell the backup of the system state from that of the
          databases. ``timer_override_databases=yes`` extends the override to the
          databases. A stored answer stays as it is.
      release_summary: "A run does no more than it was asked to. ``apply`` can ask\
        \ before it changes anything, and refuses slips that Ansible ignores, such\
        \ as\n``-check``. The suggested next command stays within your limit and your\
        \ approval. A rollout in stages has one change record.\n``make rehearse PLAYBOOK=site.yml``\
        \ tries a playbook of your own. The guides are half as long, and troubleshooting\
        \ begins with symptoms.\n\nThis release has no breaking changes. It finishes\
        \ an update that 1.5.0 has begun, and approved plans stay approved. Some runs\
        \ that\nwould have harmed users, or have reported a false result, now stop:\
        \ the entries below list them.\n\n**After the upgrade:**\n\n* If you have\
        \ AWX, with settings in the group ``all``: Move them to ``exchange_servers``.\
        \ See ``docs/awx.md``.\n* If you have AWX, with a template *Exchange reinstall*\
        \ that you have made yourself: The playbook ``awx`` adds a\n  survey that\
        \ asks for the server's name, so remove the name from the template's *Limit*\
        \ field.\n* If you have a world-writable installation folder, such as one\
        \ on a Windows drive under WSL: When you upgrade,\n  name that folder: ``make\
        \ install FOLDER=...``.\n* If you have your own tasks with the collection's\
        \ modules: The modules now take more defaults from your\n  settings. If a\
        \ task needs a different value, specify the option there. See\n  ``docs/reference/own-playbooks.md``.\n\
        * If you have a playbook that restarts a node without ``host_restart``, and\
        \ then runs a ``cluster_*`` module:\n  Add a task that waits for the node.\
        \ If the node is not responding yet, the ``cluster_*`` module now reports\
        \ it\n  as unreachable.\n\nIt has not yet updated a real Windows or Exchange\
        \ server.\n"
      security_fixes:
        - make install - installs ansible-core 2.21.6 (2.19.15 on Python 3.11) and
          pyspnego 0.13.0, which have security fixes.
        - make install - without ``FOLDER``, it no longer starts the Python in a folder
          that everybody may write.
    fragments:
      - advice.yml
      - asking.yml
      - checks.yml
      - modules.yml
      - own-play.yml
      - record.yml
      - rehearse-and-failback.yml
      - release-summary.yml
      - usual-sites.yml
    release_date: '2026-12-30'
  1.7.0:
    changes:
      bugfixes:
        - Exchange 5.5, 2000 and 2003 - a service pack whose Setup has failed is unfinished,
          even if the registry shows it. A rerun repeats Setup, and ``verify`` fails
          until then. After a manual repair, delete the file that the message names.
        - Exchange 5.5, 2000 and 2003 - after a failed update, an agent that does
          not start no longer keeps a cluster node or its virtual server out of service.
        - Exchange 5.5, 2000 and 2003 - antivirus and backup agents start before a
          virtual server comes online on their node. A start that fails before the
          store runs is repeated afterwards. Approved digests stay valid.
        - apply - a DAG member that has not joined its cluster is no longer called
          back in service.
        - apply - a dead service that mail needs keeps the same update off other servers,
          in every version.
        - apply - a failed virtual server is no longer told to avoid the only node
          that can run it.
        - apply - a manual service that does not start again is a follow-up task.
        - apply - a partner that the override of ``services_enabled`` names in ``hosts``
          is retired, and holds no other server back.
        - apply - a rerun no longer puts a front-end without IIS back into its pool.
        - apply - a rerun repeats a failed mail test before it updates the next server.
        - apply - a rerun returns an interrupted server before it copies packages
          to others, and does not announce "No user impact".
        - apply - a rerun still reports a DAG member as out of service whose store
          has not run since its update.
        - apply - a restart that Setup of Exchange 5.5 asks for is a follow-up task.
        - apply - a run is not done if the group of an Exchange 5.5 cluster has failed
          while the passive node was updated.
        - apply - a server stays in service if a service of its last partner has stopped
          since the plan was made.
        - apply - a server that cannot be read after its restart is not restarted
          a second time.
        - apply - after Ctrl-Z, the question takes no keys from the shell.
        - apply - on Exchange 2000 and 2003, a store that was mounted before the update
          and fails to mount after it stops the run, unless ``mailops_exchange_databases_failure``
          is ``continue``.
        - apply - the last working front-end of an Exchange 2000 pool stays in service.
        - apply - up to Exchange 2003, a service that was stopped before the run is
          a warning, unless a back-end needs it for mail.
        - apply - up to Exchange 2003, services that ran before an update are enabled
          and started after it.
        - apply, verify - a back-end up to Exchange 2003 whose store is disabled is
          not in service. If it is retired, override ``services_enabled``.
        - apply, verify - the last lines name the servers that a limit has left out,
          and lead to a ``verify`` of all servers.
        - change record - names such as ``ex-pass`` or ``Secretariat`` are no longer
          mistaken for secrets.
        - change_record - a database that is active on a dead DAG member counts as
          NO MAIL.
        - change_record - a pool whose members are all out or draining is no longer
          called always available.
        - change_record - after Ctrl-C, the last lines also arrive under ``tee``,
          and if Ansible hangs.
        - change_record - an interruption during the copy of a package no longer reports
          an unknown downtime.
        - cluster_service - no longer stops two nodes of a cluster together. In your
          task, starting a paused node only warns.
        - host_restart - a restart that is scheduled for later is cancelled, and the
          server restarts at once. The change record says so.
        - host_restart - waits for a running MSI installation on Windows Server 2003
          and earlier, too.
        - maintenance - ``maintenance=left`` also returns a server that now reports
          the name of another host.
        - maintenance, reinstall - say that they are not for Exchange 2003 and earlier,
          and what to run instead.
        - modules - a directory's ``timeout`` alone no longer drops ``mailops_exchange_directory``.
        - modules - a task with ``delegate_to`` obeys the settings of the server that
          it contacts, including forced check mode.
        - preflight - a backup that has ended with event 226 no longer counts as running.
        - preflight - a full backup that is over 35 days older than the incremental
          ones on top of it gets a warning.
        - preflight - a store that does not answer and a failed witness are named,
          and your own backup software is advised first.
        - preflight - one cluster node's system state backup no longer counts for
          the others, nor do its errors and shutdowns.
        - reinstall - the digest of the first installation no longer approves the
          second. The last lines lead to its own approval.
        - server_maintenance - a switchover that Exchange suppresses is reported at
          once, without a second attempt.
        - server_maintenance - components that are inactive only in Active Directory,
          as after a restored snapshot, are activated.
        - state files - an impossible time gets a message that names the file.
        - update_install - the log of a failed hotfix is quoted with the lines before
          its error code.
        - virtual_server - runs the task's ``command`` unless another method is named.
          On the wrong node, it names the right one.
        - winrm - a domain controller that shuts down no longer ends a run whose account
          has already logged on by Kerberos.
        - winrm - a shell that cannot be opened, or has lost its profile, is replaced
          once.
      deprecated_features:
        - Reading ``C:\mailops``, the folder on the servers of versions before 1.0.0,
          is deprecated, and will be removed in 2.0.0. It keeps working until then.
          Finish any update that such a version has begun.
      minor_changes:
        - The tests have four commands, ``make test``, ``make ci``, ``make release-check``
          and ``make explore``. The earlier targets still work, but ``make help``
          no longer lists them.
        - 'apply, reinstall - ``mailops_exchange_ask: always`` also asks if the output
          is redirected, and ``begin`` writes it.'
        - apply, reinstall - a skipped question is announced on the terminal, and
          an answer other than yes or no is asked again.
        - exchange_info - the option ``services`` names the services that ran before
          an update.
        - lab - add the fault ``component_fails``, services with ``needs_store``,
          and the referee's rule that a scanner starts before the mail.
        - mail_test - with the option ``updates``, a failure is saved for later runs.
        - modules - an option of your task that another option switches off gets a
          warning.
        - plan, cluster_resource, virtual_server - warn if ``mailops_exchange_upgrade_command``
          is set without its method.
        - ready - before the first update of a DAG, it suggests a pilot. ``verify``
          suggests ``ready`` for the next update.
        - server_check - the aspect ``services`` covers the services that mail needs,
          and ``remember`` works on every version.
        - server_check - the option ``only_databases`` checks only whether the databases
          are mounted.
        - update_install - warns if a service pack or cumulative update still awaits
          its restart.
      release_summary: "Exchange 5.5, 2000 and 2003 have the guards of the newer versions.\
        \ What ran before an update runs after it, the scanner starts\nbefore the\
        \ mail, and a failure counts until it is repaired: a rerun no longer spreads\
        \ it to the next server.\nA task with ``delegate_to`` obeys the settings of\
        \ the server that it contacts.\n\nThis release has no breaking changes. It\
        \ finishes an update that 1.6.0 has begun, and approved plans stay approved.\
        \ Some runs that\nwould have harmed users, or have reported a false result,\
        \ now stop: the entries below list them.\n\n**After the upgrade:**\n\n* If\
        \ you have a task that runs one of the collection's modules with ``delegate_to``:\
        \ The settings of the\n  delegated server now take precedence. To keep using\
        \ a setting of the play's host, pass it as a module option.\n  Do the same\
        \ if the task warns that it cannot tell whether a value comes from ``set_fact``.\
        \ See\n  ``docs/reference/own-playbooks.md``.\n* If you have an unused back-end\
        \ with Exchange 2003 or earlier, whose Information Store service you have\n\
        \  disabled: A disabled store now makes ``apply`` and ``verify`` fail. Override\
        \ the preflight check\n  ``services_enabled`` for that server. See ``docs/reference/server-states.md``.\n\
        * If you have ``mailops_exchange_ask: true``: If you want ``apply`` to prompt\
        \ for ``yes`` even when you pipe its\n  output to ``tee``, change the value\
        \ to ``always``.\n\nIt has not yet updated a real Windows or Exchange server.\n"
      security_fixes:
        - last lines - the advised command repeats only ``-e @FILE``, ``ansible_user``
          and the collection's variables without a password.
        - rehearsal - the addresses and accounts in your inventories and plays no
          longer lead a rehearsal to servers outside its lab.
    fragments:
      - advised-secrets.yml
      - client-cover.yml
      - former-folder.yml
      - last-lines-and-question.yml
      - modules-guard-themselves.yml
      - passing-answers.yml
      - rehearsal.yml
      - rerun-copies.yml
      - scanner-and-failed-setup.yml
      - services-that-ran.yml
      - stores-and-node-events.yml
      - summary.yml
      - switchover-retry.yml
      - test-commands.yml
    release_date: '2026-12-31'
  1.8.0:
    changes:
      bugfixes:
        - Exchange 5.5 - mail runs until the operator of a service pack stops the
          services, so the hook ``before_installation`` finds them running. Before
          a ``command`` or custom installation tasks, the run still stops them.
        - apply - a mounted store that is set not to mount at start-up gets a warning,
          and fails the check ``databases`` if it stays dismounted.
        - apply - a rerun no longer leaves a virtual server on a node from which you
          have moved it because its stores fail there.
        - apply - a store that does not mount after a repeated Setup holds the other
          servers, as after the first attempt.
        - apply - an interrupted server with Exchange 2003 or earlier returns to service
          without its update while another server's failed health check holds it.
          If its own Setup has left it without mail, that Setup is repeated.
        - apply - the connectors for Lotus Notes, GroupWise and cc:Mail run again
          if they ran before the update.
        - apply - up to Exchange 2003, an optional service that you set to Manual
          or Disabled after a failed run stays so, and keeps no front-end out of its
          pool.
        - change record - a pool is out of service from the start of its drain. Waiting
          for an operator while Exchange runs is no downtime. A virtual server that
          comes online after a timeout is not called offline, and a cluster's due
          backup is listed once.
        - change record - records and plans are writable only for their owner, so
          that the next run trusts them under any umask.
        - cluster_resource - check mode predicts ``partially_online``, as the real
          run returns it, for a group with resources that stay offline.
        - cluster_resource - what the System Attendant depends on stays online, such
          as a disk of a vendor's type. A program, such as a virus scanner, still
          goes offline.
        - exchange_addon - it no longer uses the built-in unpacking, which waits at
          a dialog. Without ``mailops_exchange_addon_source`` or your own ``extract``,
          an add-on becomes a follow-up task (result ``due``).
        - exchange_info - the last store fix for Exchange 5.5 SP3 is no longer taken
          for SP4.
        - lab - a rehearsal no longer adds a minute to the outage of a virtual server.
        - lab - a rehearsal no longer changes the site's metrics, confirmations, timer
          or other files of the collection.
        - last lines - an advised command no longer adds a check, such as a missing
          backup, to a confirmation in your name. The confirmation is offered separately.
        - last lines - check mode names each preflight check that would refuse the
          real run, also in your own playbook.
        - make - it works after ``ansible-galaxy collection install`` in the clone,
          and ``make test`` passes with any login name, umask and date.
        - make build, make install - a user's files in the clone, such as ``.vault-password``,
          stay out of the collection.
        - manual steps - a prompt promises only what the role, the task or the ad
          hoc command does, and says if the operator has to stay. On Exchange 5.5
          it warns against Ignore and a move of the group, in AWX against Cancel.
          A reminder no longer looks like a new call.
        - modules - with ``delegate_to``, a setting from ``set_fact`` or ``include_vars``
          wins again over one that the server has only from the group ``all``.
        - own playbooks - a heading names the servers of the batch and their outages,
          also if the batch is smaller than the wave.
        - performance_optimizer - without ``users`` and ``server_type``, or an answer
          file, it no longer tunes the server as the smallest kind. The new check
          ``optimizer`` warns, and ``verify`` lists it until somebody has run it.
        - preflight - Exchange 5.5 logs no proof of a backup, so ``backup_databases``
          fails until you confirm it. ``backup_running`` warns that it sees only NTBackup.
        - preflight - the package of an operator's Setup is tested, too. Up to Exchange
          2003, one that was not checked, as on a CD, gets a warning.
        - preflight - warns of a disabled service before a service pack of Exchange
          5.5, and of an offline MSDTC before a hotfix of 2000 or 2003.
        - preflight, verify - no backup is demanded of a front-end whose store is
          disabled, or of a recovery storage group.
        - update_install - KB870540 and KB831464 run without ``/log``, which they
          do not have. A hotfix whose command names no log is evaluated by ``%SystemRoot%\KBn.log``.
          Approved digests stay valid.
        - update_install - Windows Server 2003 needs no KB 938397, because a package
          that it cannot hash is read back over SMB.
        - update_install - a failed step in Setup's log is no longer revoked by a
          later routine entry. The closing code ``0X80004002`` and a ``FileInUse::``
          line without ``FileList`` no longer fail an update.
        - update_install - an ad hoc command saves that a backup and the Performance
          Optimizer are due after a service pack, as a task does.
        - update_install - files that an unattended service pack of Exchange 2000
          or 2003 leaves for a restart get that restart.
        - verify - a store that Active Directory no longer lists is no failure. A
          back-end whose mailbox stores have all failed is reported with NO MAIL.
      minor_changes:
        - catalogue - a hotfix of Exchange 5.5, 2000 or 2003 needs only a name such
          as ``exchange2000-kb123456``, and its package. The plan shows what was assumed,
          and which safeguards a long entry lacks. An incomplete entry gets one message
          with all missing keys.
        - catalogue - a long entry of such a hotfix gains its version's log phrases,
          so a file in use fails it. ``database_minutes`` implies ``databases``.
        - catalogue - with the key ``answer_file``, a service pack of Exchange 2003
          runs unattended outside clusters. Its unpacking is tried before any downtime,
          and so is the built-in unpacking of Exchange 5.5 for a custom ``command``.
        - change record - the failed check ``release_notes`` names its updates in
          ``to_confirm``.
        - cluster_resource, virtual_server - the store goes offline as late as possible,
          and the upgrade is noticed sooner.
        - directory_info - each database also has ``storage_group``, ``public``, ``recovery``
          and ``mount_at_startup``.
        - examples - the new folder has a playbook, an inventory and a configuration
          to copy, for the cluster of KB 328839 and for a DAG.
        - exchange2003_frontend - a pool under Network Load Balancing drains for 60
          seconds instead of 600, because nobody can connect meanwhile. Set ``mailops_exchange_drain_timeout``
          to keep a longer drain.
        - lab - an estate's own hotfix takes ``store_version``, and fits every service
          pack unless it has ``from``.
        - lab - estates keep their defaults, and gain the keys ``package.on_control_node``,
          ``package.unpacks``, ``directory_connector.by_hand``, ``recovery_storage_group``
          and ``disk_type``.
        - lab - in the default rehearsal an operator runs Setup, and the package is
          on the control node, as at a real site.
        - molecule - plain ``molecule test`` updates the cluster of KB 328839.
        - rpc connection - reading large event logs and restricting possible owners
          are faster.
        - server_maintenance, update_install - add the results ``stranded`` and ``stopped_at``,
          respectively.
      release_summary: "The job of KB 328839 works from the manual alone. A hotfix\
        \ needs only its name and its package, and a service pack of Exchange 2003\n\
        can run unattended outside clusters. What a server shows counts more than\
        \ what a run has saved, and no advised command confirms\nanything in your\
        \ name.\n\nThis release has no breaking changes. It finishes an update that\
        \ 1.7.0 has begun, and approved plans stay approved. Some runs that\nwould\
        \ have harmed users, or have reported a false result, now stop: the entries\
        \ below list them.\n\n**After the upgrade:**\n\n* If you have Exchange 5.5:\
        \ Confirm the backup of the databases before each update, and after a service\
        \ pack.\n  Configure the Performance Optimizer's answers, or run the Optimizer\
        \ yourself. See ``docs/gates.md`` and\n  ``docs/exchange-2003/versions.md``.\n\
        * If you have Mailbox Manager or InterOrg Replication on 5.5: Set ``mailops_exchange_addon_source``,\
        \ or upgrade\n  these add-ons yourself. See ``docs/exchange-2003/versions.md``.\n\
        * If you have an operator who installs Exchange 5.5 service packs: The Exchange\
        \ services now keep running during\n  the hook ``before_installation``. The\
        \ operator stops them later, when prompted. If your hook needs the\n  services\
        \ stopped, begin it with the task ``mailops.exchange.exchange_services: {state:\
        \ stopped}``. See\n  ``docs/exchange-2003/versions.md``.\n* If you have a\
        \ mounted store with *Do not mount this store at start-up*: Clear that box.\
        \ Otherwise, the store\n  stays dismounted after the update, and the health\
        \ check ``databases`` may fail. See\n  ``docs/exchange-2003/reference.md``.\n\
        * If you have an Exchange 2003 pool under Network Load Balancing that needs\
        \ over 60 seconds to drain: Set\n  ``mailops_exchange_drain_timeout`` to the\
        \ number of seconds that the pool needs.\n\nIt has not yet updated a real\
        \ Windows or Exchange server.\n"
    fragments:
      - advice-and-downtime.yml
      - clone.yml
      - cluster-resource-check-mode.yml
      - delegation.yml
      - examples-and-rehearsals.yml
      - exchange55-and-ordinary-estates.yml
      - own-hotfixes.yml
      - saved-failures.yml
      - shorter-outages.yml
      - summary.yml
      - unattended-service-packs.yml
    release_date: '2026-12-31'
  1.9.0:
    changes:
      bugfixes:
        - A DAG member whose ``ServerWideOffline`` is inactive is no longer called
          paused, and the advice names its requester. ``server_maintenance`` no longer
          counts the database copies of such a member.
        - A requester whose name was typed with a trailing blank no longer stops an
          update.
        - A server that Exchange Setup has left offline no longer counts as in service.
          ``verify``, ``ready`` and ``apply`` name it, with the state ``offline_by_setup``
          and the cmdlets that bring it online. Other requesters, and draining transport,
          get a follow-up task.
        - After ``--limit`` has left out a node of a cluster, the advised command
          has every node.
        - An Edge Transport server that a person or Setup has taken offline is refused
          like a paused one, unless the run resumes that Setup. The message has the
          cmdlets for the server's own shell. An override of ``in_service`` lets the
          run continue.
        - An Edge Transport server that is still offline when its maintenance ends
          is no longer reported as in service. The run fails, or lists a follow-up
          task if your own tasks may bring the server online. An override of ``in_service``
          prevents the failure.
        - Exchange 2000 and 2003 - the check ``directory`` warns if the run cannot
          tell front-ends from back-ends, or if several front-ends have no pool. The
          warning has the inventory line to add.
        - Exchange 2003 - a pool returns to service if its update stops before any
          member has changed. For a half-updated pool, the last lines say how to serve
          users now.
        - Exchange 2003 - a run whose content is not the approved one no longer takes
          the serving members of a pool out to finish its update.
        - Exchange 2013 can be updated, and so can a newer server that is managed
          through its shell. That shell does not name the requesters of component
          states, so the run reads them from the server's registry.
        - If the inventory has no domain controller, the preflight check ``backup_controllers``
          advises adding one, or a confirmation.
        - The DAG example turns off Kerberos' reverse DNS lookup, and the advice for
          an unknown server name mentions that lookup.
        - The commands that end somebody else's maintenance of a DAG member also clear
          ``DatabaseCopyActivationDisabledAndMoveNow``.
        - The playbook that a role prints when it runs without a plan works when it
          is pasted.
        - apply - Setup of a cumulative update and an installation by Windows Update
          get four hours instead of two, so that a slow server does not stay in maintenance
          mode. One that hangs is reported two hours later. To keep the old limit,
          set ``mailops_exchange_install_timeout`` to 7200.
        - apply - a Setup that ends after a kill or a timeout is evaluated by the
          next run. A failed Setup no longer ends as ``done``, and the restart after
          an operator's Setup is no longer lost.
        - apply - if no operator came, the next run no longer enables Exchange services
          that the site has disabled since.
        - apply - up to Exchange 2003, a run that times out no longer starts antivirus
          beside an operator's running Setup.
        - apply - up to Exchange 2003, a single server's mail scanner runs until the
          operator is there. The plan says where mail still flows unscanned while
          the run waits.
        - catalogue - "failed, returning error code" no longer fails a service pack
          whose ``log.failure`` lacks that phrase, unless your own ``log.final`` has
          it.
        - catalogue - a list of hashes is searched for the file name in ``package.path``
          first. The output of ``certutil`` is also read in a legacy code page, and
          with several files in it.
        - exchange_services - after a service pack, the store of Exchange 5.5 gets
          ``mailops_exchange_database_timeout`` (the new option ``database_timeout``)
          to upgrade its databases, instead of ten minutes.
        - manual - ``stated`` takes the ten checks that can be confirmed, not any
          check. ``mailops_exchange_failover_test`` takes ``all``, ``one`` or ``none``,
          not a number.
        - preflight - the check ``package`` refuses an answer file that is encrypted
          with ``ansible-vault``, and a ``command`` or ``extract`` that begins with
          a switch, where a server would use them. These used to fail only when the
          server was out of service.
        - server_maintenance - ``state=left`` waits up to 30 minutes for remote PowerShell
          or a domain controller that is late, instead of leaving the server in maintenance
          mode.
        - server_maintenance - a DAG member transports mail again even if WMI denies
          the request to resume its cluster node. The task used to end there, with
          the transport service stopped.
        - setup_log_info - the advice for an Active Directory object that already
          exists also covers a name that is taken.
        - terminal - the warnings of a task are also shown if the task fails.
        - update_install - ``update.exe`` and ``setup.exe`` on a server always run
          beside their files, also if ``package.file`` names them.
        - update_install - a restart by the installer no longer fails the task if
          it begins while the scheduled task is being deleted.
        - update_install - an operator's ``FAILED.txt`` also counts if the registry
          shows the update.
        - verify - up to Exchange 2003, the report says that other hotfixes were not
          checked, instead of that nothing is missing.
        - winrm - a command line that begins with a quoted program keeps its quotes.
          Windows removes the first and the last one, which broke the unpacking of
          an unattended service pack, and ``raw`` tasks with a quoted program.
      minor_changes:
        - A message about a timeout names the setting that raises it, if there is
          one.
        - A new line below ``Plan DIGEST`` explains the digest. A problem with a rule
          such as ``one-away`` ends with the rule's meaning.
        - Exchange 2013 and later - the plan warns if ``mailops_exchange_rotation``
          is set without any pool, and says if sites are updated at once although
          none is marked as internet-facing.
        - Exchange 5.5 - the plan says where the hook ``before_installation`` finds
          Exchange running, and names the task that stops it.
        - Python 3.15 is supported, with ansible-core 2.22. ``make install`` takes
          it only if the control node has no Python 3.11 to 3.14, or if ``PYTHON``
          names it.
        - Without an estate, ``make rehearse`` skips the waits of the lab.
        - apply - a client protocol that answers HTTP 500 before and after an update
          is listed as a follow-up task.
        - catalogue - a short entry for a hotfix of Exchange 5.5 now runs unattended,
          as the setup account, if its file's name begins like ``Q123456`` or ``Exchange5.5-KB123456``.
          Approved digests stay valid, and a run still waits for an operator whose
          prompt is open. An operator also still installs it if the setup account
          is unusable, or if the package cannot be read, as on a CD. Set ``command``
          to null to keep the operator in every case.
        - catalogue - the message for an unknown hotfix up to Exchange 2003 prints
          the entry to add, and no longer suggests another hotfix.
        - catalogue - the name of a new update may be written in any letter case.
        - examples - ``exchange2003-unattended`` installs Service Pack 2 on two load-balanced
          front-ends and a back-end, with an answer file.
        - interfering_services - ``until_setup`` names services that are only saved,
          and that ``update_install`` stops when Setup begins.
        - manual - "Your first service pack" (``docs/exchange-2003/README.md``) walks
          through KB 328839 and three other jobs. Server requirements, accounts and
          the inventory have moved to ``reference.md`` in that folder.
        - manual - the files that install the prerequisites of a cumulative update
          are in ``examples/cu-prerequisites``.
        - manual - the new page "How a run works" has the phases of a run, its guarantees
          and its terms.
        - manual - the reference lists the choices of every setting, has an example
          for the keys of a catalogue file, and separates what fails a preflight check
          from what only warns.
        - server_maintenance - the new option ``service_timeout`` gives transport
          more time to stop and start. Its default is ``mailops_exchange_service_timeout``,
          and it never shortens a wait.
        - terminal - a refusal and a due backup are printed once, in the last lines.
          The failed task keeps its message, and ``-v`` shows why each failed check
          matters.
        - update_install - ``state=evaluated`` checks a Setup that has ended while
          no task was watching, and never starts one.
      release_summary: "What a run has not seen no longer counts as good. The next\
        \ run evaluates a Setup that has ended after a kill or a timeout, and a\n\
        server that Setup has left offline no longer counts as in service. Exchange\
        \ 2013 can be updated, slow servers get more time, and\nPython 3.15 is supported.\n\
        \nThis release has no breaking changes. It finishes an update that 1.8.0 has\
        \ begun, and approved plans stay approved. Some runs that\nwould have harmed\
        \ users, or have reported a false result, now stop: the entries below list\
        \ them.\n\n**After the upgrade:**\n\n* If you take an Edge Transport server\
        \ offline with ``Set-ServerComponentState`` before a run: Earlier releases\
        \ wrongly\n  reported that such a server accepts mail, and ended ``done``\
        \ while it was still offline. The run now refuses to update that\n  server.\
        \ Leave the server online, because the run pauses transport itself, or override\
        \ the check ``in_service`` for it. See\n  ``docs/reference/server-states.md``.\n\
        \nIt has not yet updated a real Windows or Exchange server.\n"
      security_fixes:
        - catalogue - the text of an answer file that is pasted into ``answer_file``
          no longer appears in the output and the change record.
        - update_install - a site's own hotfix, and a renamed or translated service
          pack with an ``extract``, no longer run from their folder on the server,
          where other users may have put files. They are copied to the working folder
          first. If there is no room, the run warns.
    fragments:
      - component-requesters.yml
      - denied-resume.yml
      - first-service-pack.yml
      - hook-before-5.5.yml
      - missing-inventory-lines.yml
      - packages-and-their-files.yml
      - python-3.15.yml
      - restart-after-installer.yml
      - slow-servers.yml
      - summary.yml
      - terminal.yml
      - unchanged-pool.yml
      - unchecked-hotfixes.yml
      - unknown-front-ends.yml
      - unwatched-setup.yml
      - whole-sentences.yml
    release_date: '2027-01-01'
  1.10.0:
    changes:
      bugfixes:
        - adc_schema_maps, directory_info, performance_optimizer, update_install,
          virtual_server - a second run of the examples no longer takes an updated
          server out of service, or replaces the export of the schema maps.
        - apply - a correction of a server's clock no longer counts as a restart,
          which could skip a restart or fail a good Setup.
        - apply - a follow-up task names a server that already has its update but
          awaits a restart, as after a Setup between two runs.
        - apply - a server that a run has changed is waited for while the domain controller
          is away, also if that is the only DNS server or KDC.
        - apply - a server that got its update after the plan, without a prompt, is
          restarted, and a follow-up task names the log of that Setup.
        - apply - an unanswered prompt no longer switches off the backup check, and
          an old report of a failure no longer stops a later run.
        - apply, rehearse, reinstall - check mode runs the tasks of the roles, which
          takes longer, so that each server that would change counts as changed, ``--diff``
          shows before and after, and the terminal lists the steps. It also fails
          where the real run would, as for a server whose services are disabled.
        - catalogue - ``package.verify`` with the value ``size`` counts for an entry
          without a hash.
        - catalogue - a key below ``exit_codes`` or ``log`` of a security or cumulative
          update keeps the other built-in keys, and approved digests stay valid.
        - catalogue - a list of hashes that many entries share is parsed only once.
        - change record - a run with the digest of a finished change no longer says
          that its record lacks a part.
        - change record - up to Exchange 2003, the column for missing updates says
          "nothing planned" instead of "nothing".
        - cluster_owners - a timeout names the whole limit and the option that raises
          it, and so does the wait for upgrading databases.
        - exchange_services - the timeout names the service of Exchange 5.5 that hangs
          while it stops.
        - plan - Exchange 5.5 beside a cluster, a service pack with ``upgrades_virtual_server``
          set to false on an Exchange 2003 cluster, and nodes with different versions
          or unsuitable possible owners get a refusal with the cause instead of a
          crash.
        - plan - an Edge Transport server that is out of service no longer counts
          as cover for another one in the notices.
        - update_install - a failed hotfix for Exchange 2003 or earlier is installed
          again even if the registry shows it, unless somebody deletes the file that
          the failure names.
        - update_install - a package whose size has changed is checked for an operator,
          too.
        - update_install - a running hotfix with a name such as ``Q326322enui386.exe``
          is seen on NT 4.0 and Windows 2000.
        - update_install - an operator can repeat a cumulative update that has broken
          off.
        - update_install - an operator may restart the server before Setup or answer
          Yes after it. The run waits for the server, and only a restart after Setup
          replaces its own.
        - update_install - an operator's good second try counts, if the run has seen
          the first one end without the update.
        - update_install - an operator's repeated Setup, and his security update,
          succeed only with the installer's event, or when somebody deletes the file
          that the prompt names. A half-installed security update keeps its server
          in maintenance mode, as after an unattended installation.
        - update_install - the group of Exchange 5.5 returns to its updated node if
          a restart after Setup has failed it over.
        - update_install - the prompt names no path of the control node, says if the
          package is not on the server, and says not to begin after its deadline.
          The task warns of the missing package, and a timeout says if a Setup has
          run without a result.
        - update_package - the documentation says that the option ``via`` has no effect.
      minor_changes:
        - examples - ``exchange2000-hotfix`` and ``exchange55-service-pack`` have
          the files of the guide's jobs for these versions.
        - lab - an estate can give its operator ``habits``, take away his CD (``has_cd``),
          and switch off the events of installers (``setup.events``).
        - lab - the operator can run a cumulative update, and the fault ``on clock``
          corrects a server's clock during Setup.
        - manual - it says which monitoring and management agents a run stops, and
          has the exit codes of ``apply``. The timer, AWX and the installation have
          one page each.
        - plan - a notice says that a lookup in ``ansible_password``, other than ``env``
          or ``file``, must work until the run ends.
      release_summary: "An operator who runs Setup may now restart the server, cancel\
        \ Setup, try again, come late, or take another server first.\nCheck mode runs\
        \ the tasks of the roles, so it reports what a real run would change.\n\n\
        This release has no breaking changes. It finishes an update that 1.9.0 has\
        \ begun, and approved plans stay approved. Some runs that\nwould have reported\
        \ a false result now stop: the entries below list them.\n\n**After the upgrade:**\n\
        \n* If your operators install security updates (``mailops_exchange_setup_method:\
        \ operator``), or repeat a failed Setup: The run\n  now waits for proof of\
        \ success. Tell them to delete the file that the prompt names if the run still\
        \ waits after a successful\n  Setup. See ``docs/maintenance-window.md``.\n\
        * If a script or pipeline reads the result of ``apply --check``: Check mode\
        \ now reports ``changed`` for each server that would be\n  updated, and takes\
        \ longer. It exits with 2 where the real run would, as for a server whose\
        \ Exchange services are disabled. Do\n  not take ``changed=0`` as proof of\
        \ a dry run. For a quick answer, use ``ready``.\n* If your catalogue file\
        \ has ``exit_codes`` or ``log`` for a security or cumulative update: Your\
        \ keys now add to the built-in ones\n  instead of replacing them. Check that\
        \ the built-in exit codes suit you, and that a good log has none of your ``log.failure``\n\
        \  phrases. An unattended CU uses neither your codes nor your phrases, and\
        \ the ``.exe`` of an SU writes no log at the default\n  ``log.path``. See\
        \ ``docs/reference/packages.md``.\n\nIt has not yet updated a real Windows\
        \ or Exchange server.\n"
    fragments:
      - catalogue-keys.yml
      - examples-run-twice.yml
      - lab-operator-habits.yml
      - manual.yml
      - one-check-mode.yml
      - operators-setup.yml
      - planner-and-real-servers.yml
      - summary.yml
      - timeout-advice.yml
    release_date: '2027-01-01'
  1.11.0:
    changes:
      bugfixes:
        - The change record counts a restart at a prompt as an outage, and no longer
          the whole wait that follows it.
        - apply - a failed mail test after Windows updates no longer leaves a ``server.json``
          that every later run refuses. Such files of earlier releases are read.
        - apply - a rerun makes the checks that an updated server has failed or not
          reached (``verify_host``, the mail test, the canary) before it begins another
          server. It no longer goes past an old ``store.exe``.
        - apply - a rerun that returns a DAG member to service is no longer refused
          because that member was out of service. If only ``dag_members`` or ``dag_copies``
          had failed, it repeats the preflight checks once, and continues.
        - apply - a run that leaves a virtual server failed gives the commands without
          which its rerun would be refused.
        - apply - after a Setup that somebody ran ahead of its prompt, the restart
          and the next installer wait while the store of Exchange 5.5 or 2000 upgrades
          its databases, also in a rerun.
        - 'apply - custom tasks that replace ``install_update`` no longer cause a
          needless restart, or a follow-up task about an unchecked Setup. An update
          with ``restart: always`` still gets its restart.'
        - apply - custom tasks that replace ``restart_host`` and end with the original
          step no longer restart a server twice if the restart was already pending,
          as in a rerun.
        - apply - if Setup of a cumulative update fails after its last role, the server
          is restarted before it returns to service, and the rerun has a follow-up
          task that names Setup's log.
        - apply - if Setup of a cumulative update fails before its first role and
          leaves no watermark, the server stays in maintenance mode, and the rerun
          repeats Setup. Before, the rerun was done without Setup, or was refused.
        - apply - if a node is lost after the run has restarted it, a virtual server
          that is offline for its move or upgrade no longer waits two hours for that
          node.
        - apply - if one resource of a virtual server fails, the others come online,
          on a node of its version. On Exchange 2000, a failed search resource could
          end a run without mail.
        - apply, verify - a follow-up task names a standalone server whose old version
          Active Directory still shows.
        - apply, verify - messages name a failed cluster resource, and say ``NO MAIL``
          only if the store, SMTP or a resource that they depend on is down.
        - apply, verify - the advice ``net start`` says that it does not apply while
          Setup is running.
        - awx - a launch of apply, reinstall or server_maintenance with the job type
          Check no longer changes the servers, and Show Changes can be chosen. Rerun
          the playbook ``awx`` to upgrade the templates.
        - catalogue - a list of hashes from ``Get-FileHash | Format-List Path,Hash``
          no longer yields the hash of another file.
        - catalogue files - ``log.path`` may begin with ``%windir%`` or any spelling
          of ``%SystemRoot%``, and a phrase may contain ``!``, ``%`` or ``"``.
        - catalogue files - an empty ``log:`` no longer turns off the built-in checks
          of the installer's log. Approved digests stay valid.
        - cluster_resource - for a resource that fails while it stops, the remedy
          names the cluster's ``PendingTimeout``.
        - exchange55_cluster - the rescue brings the group online from the other node
          if the Cluster service of the failed node does not start.
        - lab - Exchange 2013 and later retry a test message whose database is being
          moved.
        - plan, change record, patch report - the pages keep full server names readable,
          and the link to the Update Catalog no longer ends in a semicolon.
        - preflight - the check ``package`` reports a ``log.path`` that cannot work,
          with its file and key. Before, the run stopped at the installation.
        - preflight - the setup trial also runs for an update whose prerequisite is
          already installed, such as Service Pack 2 on an Exchange 2003 cluster. Closed
          SMB, a wrong share and an unfit setup account now stop such a run before
          its first change. If custom tasks replace the tested step, this new test
          only warns. ``mailops_exchange_setup_trial`` turns the trial off.
        - rpc - a server's clock that is set ahead by more than five minutes, up to
          a day, is no longer taken for a wrapped uptime counter, which counted as
          a restart.
        - rpc, winrm - a mistyped short name is no longer blamed on the DNS servers.
        - settings - a semicolon separates the names in ``mailops_exchange_interfering_services``
          and ``mailops_exchange_keep_services``.
        - update_install - a cumulative update that an operator installs is also evaluated
          by Setup's log, and a failure shows Setup's own error.
        - update_install - the prompts of two servers no longer forbid each other's
          server.
        - update_install, virtual_server - a server that restarts at a prompt is prepared
          again. The run stops the Cluster service, moves an offline group back, keeps
          the mail scanner running, and pauses an Edge Transport server. If an offline
          group cannot return, the rescue begins without waiting for the timeout.
        - verify - the last lines no longer read as if the whole change had installed
          nothing.
        - winrm - DNS errors are recognized with urllib3 1.26.
      minor_changes:
        - apply - with an override of ``cluster_groups``, a rerun finishes a cluster
          without a failed resource that mail does not need, and that you have taken
          offline.
        - apply - without the callback ``change_record``, a successful run ends with
          its result, its follow-up tasks and the next command. Some follow-up tasks
          also appear as warnings when they arise, and the plan no longer refers to
          ``plan.html``.
        - lab - services start in the order of their dependencies, and the operator
          begins only when the prompt allows it.
        - ready - without the callback ``change_record``, the playbook also says that
          everything is ready.
        - roles - each task file says what it does and when it runs. Some tasks have
          plainer names in the output.
        - update_install - the prompt says how to unpack a downloaded service pack.
          On a cluster node of Exchange 2003 or earlier, it says not to restart first,
          and in which state of the node Setup may begin. The new result ``restart_outages``
          has the times of such restarts on other servers of these versions.
      release_summary: "A rerun makes the checks that an updated server has failed\
        \ or not reached, before it begins another server. The run prepares\na server\
        \ again that has restarted at a prompt. A virtual server keeps its mail if\
        \ a resource fails that mail does not need.\n\nThis release has no breaking\
        \ changes. It finishes an update that 1.10.0 has begun, and approved plans\
        \ stay approved. Some runs that\nwould have harmed users, or have reported\
        \ a false result, now stop: the entries below list them.\n\n**If you use AWX,\
        \ rerun the playbook** ``awx``. **Until then, a launch with the job type Check\
        \ changes the servers.**\n\n**After the upgrade:**\n\n* If an update has stopped\
        \ after an installation: The rerun first makes the checks that an updated\
        \ server has failed or not\n  reached: ``verify_host``, the mail test, and\
        \ the canary's check. So it can stop where it used to go on. See the ways\
        \ past a\n  failed check in ``docs/reference/health-checks.md``.\n* If your\
        \ update has a prerequisite, such as SP2 on an Exchange 2003 cluster: Run\
        \ ``doctor`` and ``ready``. The setup trial now\n  runs for such updates,\
        \ too, so closed SMB, a wrong share or an unfit setup account stops a run\
        \ before its first change.\n* If ``mailops_exchange_interfering_services``\
        \ or ``mailops_exchange_keep_services`` has a semicolon: Check the names.\
        \ The\n  semicolon now separates them, so these services are stopped or kept.\n\
        \nIt has not yet updated a real Windows or Exchange server.\n"
    fragments:
      - catalogue-log.yml
      - dry-run-and-typed-forms.yml
      - failed-cluster-resource.yml
      - failed-cumulative-update.yml
      - rerun-checks.yml
      - restart-at-a-prompt.yml
      - returned-member.yml
      - summary.yml
      - trial-and-summary.yml
      - uncalled-setup.yml
    release_date: '2027-01-02'
  1.12.0:
    changes:
      bugfixes:
        - apply - GroupShield (``AVExch32Service``) is a mail scanner, so it keeps
          running while the run waits for an operator.
        - apply - ``--limit`` no longer leads past a failed check on a server with
          Exchange 5.5, or on a node of an excluded cluster.
        - apply - a cluster can be updated without a failed resource, also if that
          still shows Failed after ``cluster res /off``.
        - apply - a rerun no longer upgrades an offline virtual server on a node that
          runs another one, unless the cluster has to share a node.
        - apply - a run whose output goes to a closed pipe or a full disk stops as
          after SIGTERM. It used to hang, also while mail was offline.
        - apply - a virtual server whose disk holds the quorum is updated, and the
          dress rehearsal includes it. That disk stays online.
        - apply - a whole display name counts in ``mailops_exchange_keep_services``
          and ``mailops_exchange_interfering_services``. A plan that gains a step
          needs a new approval.
        - apply - after a hotfix of Exchange 2000 has upgraded the databases, the
          rescue brings mail back on the updated node.
        - apply - an excluded server with Exchange 2003 or earlier that another run
          is updating only causes a warning, unless it has failed a check.
        - apply - check mode ends with a result even without the collection's callbacks.
        - apply - custom tasks for ``verify_host`` that have passed are no longer
          repeated by a rerun, where they could meet a server with users. Their result
          is saved when they end, and counts until the next installer starts.
        - apply - on Server 2003 over RPC, the prompt no longer promises that the
          console session avoids a restart.
        - apply - on a cluster of Exchange 2000 or 2003, the run stops before the
          next node or outage if another virtual server has failed, and brings that
          one online. On Exchange 2003 with three or more nodes, it also stops if
          a failover has taken the target of a move. One rerun finishes.
        - apply - the advice for a failed virtual server names a node that can run
          it, with the command. ``HALF UPDATED`` offers no node that is down or taken,
          and says when no failover is left.
        - apply - the prompt for a service pack of Exchange 5.5 says how to unpack
          it as its readme does.
        - apply - the refusal of a failed Exchange 5.5 group names the resource, and
          appears once.
        - apply - up to Exchange 2003, the last check also reads the stores and virtual
          servers that the change has updated. A store that has failed since its update,
          or a virtual server without mail, fails the run, each rerun and ``verify``
          until it is repaired or ``mailops_exchange_databases_failure`` is ``continue``.
          An older failure gets a follow-up task.
        - apply - with Ansible's default callback and redirected output, the prompt
          for an operator appears at once.
        - apply, reinstall, maintenance, start_run - settings in ``group_vars`` or
          ``host_vars`` next to an importing playbook, which Ansible does not pass
          to the run, were ignored in silence. A run that changes servers is now refused
          if it would use the default instead of ``start_after``, ``stop_after``,
          ``rehearsal``, ``approved_plan``, ``rehearsed`` or ``hosts``, also if one
          of them names an undefined variable in the ``vars`` of the import. Other
          losses cause a warning.
        - catalogue files - a command line that is folded with ``>`` no longer fails
          at the installation. Its digest stays the same.
        - change record - a pool gets a caveat if its only other members were stopped
          or unreachable during an update.
        - change record - a refused rerun keeps the title, the original versions,
          the outages and the backup task of its change.
        - change record - a virtual server that a step unexpectedly finds without
          mail gets a caveat and a follow-up task.
        - change record - if a part of the downtime is unknown, the measured part
          is shown, with "at least". The move by which a run rescues a virtual server
          no longer makes the downtime unknown.
        - change record - if the hook ``before_installation`` stops Exchange 5.5 with
          ``exchange_services``, the outage begins then.
        - change record - the outage of a pool includes the time in which custom tasks
          for the load balancer drain it.
        - change record - the outages get a caveat if a Setup ran that no run has
          asked for, if custom tasks have done the work of a step that causes an outage,
          or if an Edge Transport server is still offline when its maintenance ends.
        - change record - whoever has no mail at the end of a run has an open outage,
          and is not shown as in service. A store that did not mount had counted as
          no outage.
        - change_record - ``MAIL DOES NOT FLOW`` is among the alarms. The last lines
          say "Fix the cause" once, name the installer's log, and do not offer a command
          again whose own option was refused.
        - change_record - the page shows the earlier version of an upgraded virtual
          server, and no double full stops.
        - cluster_group, cluster_resource - if the cluster refuses to start a group,
          its resources are started one by one. A move waits for the pending resources
          of a group that shows Failed.
        - host_restart, mail_test - a partly online group of Exchange 5.5 counts as
          in service while its store runs.
        - last lines - "Mail is available" no longer stands beside ``NO MAIL``, ``NOT
          MOUNTED``, ``UNKNOWN`` or a failed mail test.
        - preflight - the setup trial also tests the account for ``mailops_exchange_upgrade_command``,
          and for an unattended Setup of Active Directory Connector. A wrong password
          used to show only while mail was offline. If only the upgrade command needs
          the account, its fault is a warning in a rerun, and with hooks or replaced
          steps.
        - ready, verify - a skipped task no longer takes minutes with some hundred
          servers.
        - server_maintenance - ``servers`` with only an empty name is refused at once.
          ``state=left`` used to retry for 30 minutes.
        - start_run - a setting as a parameter of a topology's role is refused before
          the servers are locked.
        - verify - custom tasks for ``verify_host`` that have never run only cause
          a warning, unless the server provably has its update. The same holds for
          a server that ``--limit`` excludes.
        - virtual_server - the remedy says to take the resources offline before the
          move, as KB 328839 does.
        - virtual_server - while the store runs, a resource that has just failed and
          that mail does not need is not started again.
      minor_changes:
        - lab - from three nodes up, Exchange 2003 starts no second virtual server
          on a node, and a failed resource stays failed when it is taken offline.
          The keys ``second_virtual_server`` and ``failed_resource`` of a cluster
          switch that off.
        - make install - also installs pywinrm, so that your own tasks work with Ansible's
          connection ``winrm`` and NTLM.
        - modules - each page begins with what the module does, and with its shortest
          example. Special cases are at their option, or in the notes.
        - preflight checks - ``quorum`` warns of a Majority Node Set of two nodes
          without a file share witness, which stops while a node is updated. ``cluster_info``
          returns that share as ``witness_share``.
        - virtual_server - ``state=serving`` tries each node that may run the virtual
          server once, also without ``fallback_node``.
      release_summary: "A run notices what its plan did not foresee: a virtual server\
        \ that has failed or moved, a store that has failed since its update,\nand\
        \ a restriction that Ansible has not passed on. If a part of the downtime\
        \ is unknown, the change record shows the measured part.\n\nThis release has\
        \ no breaking changes. It finishes an update that 1.11.0 has begun, and approved\
        \ plans stay approved unless they\ngain a step for a service that was overlooked.\
        \ Some runs that would have harmed users, or have reported a false result,\
        \ now stop:\nthe entries below list them.\n\n**After the upgrade:**\n\n* If\
        \ custom tasks take a cluster's store offline for a backup: Move them into\
        \ the hook ``after_run``. An offline store resource now\n  fails the last\
        \ check.\n* If you have settings next to a playbook or AWX project, with the\
        \ inventory elsewhere: Run it with ``--check``, and follow the\n  warning.\
        \ A lost restriction now refuses the run, even a rerun. See ``docs/reference/own-playbooks.md``.\n\
        * If ``mailops_exchange_interfering_services`` or ``mailops_exchange_keep_services``\
        \ has a display name: That service is now stopped\n  or kept. A plan that\
        \ gains a step needs a new approval.\n* If you update in stages with ``--limit``,\
        \ on Exchange 5.5 or on several clusters: A server that has failed a check\
        \ now blocks the\n  others, even if ``--limit`` excludes it. See the ways\
        \ past it in ``docs/reference/health-checks.md``.\n* If you use ``mailops_exchange_upgrade_method:\
        \ command``: Run ``doctor``. An unfit setup account now stops a first run\
        \ before any\n  change.\n\nIt has not yet updated a real Windows or Exchange\
        \ server.\n"
      security_fixes:
        - AWX - the manual told you to add answer files to Git. If you have pushed
          one that holds a password, change that password.
    fragments:
      - custom-verification.yml
      - failed-resources.yml
      - last-check.yml
      - lost-settings.yml
      - output-and-small-repairs.yml
      - summary.yml
      - true-outages.yml
      - untimed.yml
      - usable-nodes.yml
    release_date: '2027-01-03'
  1.13.0:
    changes:
      bugfixes:
        - A hotfix that registers with an ending, as in ``KB926666-v2``, counts as
          installed.
        - A list or mapping that is given as a text, and has a part that YAML cannot
          convert, such as an impossible date, is named as a mistake in that setting,
          and no longer ends the run with an error of Python.
        - A maintenance window, a dry run or another restriction next to an importing
          playbook now refuses the run also if its file is no valid YAML.
        - apply - a run that is stopped by SIGTERM with ansible-core 2.18, or by a
          closed terminal, no longer leaves a worker behind that goes on changing
          its server.
        - apply - a run upgrades no virtual server on a node that another one has
          left in this run because its store failed.
        - apply - a server that goes silent while an operator is awaited is reported
          as lost, and the advice no longer asks for an operator.
        - apply - a server up to Exchange 2003 that is lost before its virus scanner
          has started stops the run, and gets no mail without the scanner.
        - apply - a store in a recovery storage group that cannot mount no longer
          stops the run after a server's update.
        - apply - a store of Exchange 2000 or 2003 that cannot mount after its update
          stops the run also without a recent event 1221, unless the log shows that
          failure from before (to go on, set ``mailops_exchange_databases_failure``
          to ``continue``).
        - apply - a store of Exchange 2000 or 2003 that dismounts itself after event
          1159 or 1112 fails the check ``databases``.
        - apply - a task that loses a server which the run has changed waits once
          for ``mailops_exchange_reach_timeout``, and is repeated without starting
          Setup, a restart or a custom command again.
        - apply - a virtual server that had no mail before the run fails no stage
          that leaves its cluster alone.
        - apply - a virtual server whose SMTP or store has failed counts as without
          mail, also while another of its resources is pending.
        - apply - after a run that is done, a mail test that failed in an earlier
          run is a follow-up task, and no alarm.
        - apply - if Setup leaves the group of Exchange 5.5 offline, the run starts
          the virus scanner before the group.
        - apply - if a node of Exchange 2003 dies while a virtual server is offline
          for its upgrade, the run brings mail back on the previous node after five
          minutes.
        - apply - if a node of Exchange 5.5 dies during a hotfix, the run brings the
          group online on the other node after five minutes.
        - apply - if a server that ``--limit`` excludes has an unfinished installation,
          the advice is to finish it, and no longer ``net start``, which broke a running
          Setup.
        - apply - if only a node that is down can run a virtual server, the rescue
          waits five minutes for that node.
        - apply - if the group of Exchange 5.5 fails after the active node's service
          pack, the run brings it online on an updated node.
        - apply - if the group of Exchange 5.5 fails over just after a hotfix, the
          run starts the virus scanner before the group.
        - apply - the only member of a DAG is updated, and keeps the role of Primary
          Active Manager.
        - apply - the rescue does not wait another two hours to restart a server that
          has been silent for over an hour.
        - apply - the stores of Exchange 2000 and 2003 get a follow-up task, instead
          of passing as healthy, if a full Application log lacks their events since
          the update began.
        - apply - the upgrade of a virtual server waits two minutes for a transaction
          coordinator that is failing over.
        - change record - a playbook without a plan no longer claims that an update
          is complete, and says that it has not measured outages.
        - change record - a server that is lost before the first wave is named as
          ``UNREACHABLE``.
        - change record - after a failed upgrade, ``HALF UPDATED`` no longer says
          that the virtual server can run only on the updated node.
        - change record - one reason for doubt about a server no longer hides another,
          which could make an outage look shorter than it was.
        - change record - the advice for a failed virtual server names the updated
          node that it may need, even while that node is down.
        - change record - the last lines name the node on which the last check has
          found a virtual server, which ``record.json`` has in ``owners``.
        - cluster_resource - the module reports it if the cluster refuses to take
          a failed resource offline whose ``PersistentState`` is missing or ``0xffffffff``,
          as on a real cluster.
        - cluster_resource, cluster_group - a resource that is offline only because
          of a failure or a failover is taken offline, too, so that the next move
          does not start it on a node of another version.
        - dress_rehearsal - the model has the services in ``mailops_exchange_interfering_services``,
          and ``estate-without-names.yml`` hides their names.
        - lab - a cluster group whose owner is down can be moved to another node.
        - lab - the answer to a task with a module of ``ansible.windows`` says that
          the server is simulated.
        - preflight - a warning names a full Application log of Exchange 2000 or 2003
          that discards new entries, and says how to enlarge it.
        - ready, apply - a wrong placeholder, a line break or a character that the
          server cannot write in one of your command lines, such as ``mailops_exchange_upgrade_command``,
          is refused before any change if the plan runs that command.
        - rpc - a long folder is listed as other clients do it, because Windows 2000
          can otherwise leave out names.
        - rpc - a request for a restart has the form that Windows expects, which would
          have refused the earlier one with error 87.
        - rpc - an alias as the address, and a logon that fails beside a very wrong
          clock, are explained with their remedy.
        - rpc - the members of Administrators are read even if there are 115 or more.
        - virtual_server - after a hotfix of Exchange 5.5, ``state=serving`` tries
          the other node if the store does not start on ``fallback_node``.
        - winrm - a Kerberos ticket that is too large, and a service name that another
          account holds, are reported with their remedies, and not as a wrong port
          or password.
      known_issues:
        - On a cluster up to Exchange 2003, a failure of a node or store at some moments
          keeps mail offline for up to 50 minutes longer than necessary, which the
          run reports (``docs/development/testing.md`` lists these moments).
      minor_changes:
        - A run needs about a tenth less processor time on the control node, and ``make
          rehearse`` sets up its environment faster.
        - The example ``own-inventory`` shows the layout with ``inventories/prod``
          and a ``site.yml``.
        - The warning of lost settings also names the connection variables that are
          next to an importing playbook and do not reach the run.
        - '``make sweep`` plays each injected fault at each moment of an update, and
          with ``FIRST``, ``ESTATES`` or ``ARGS`` it still tries random estates, as
          ``make sweep-estates`` does.'
        - change record - the page shows each planned outage beside the measured one,
          and has plainer words in its head and tables.
        - lab - a fault file can drop the network to one server or to all (``disconnect``),
          slow down the restart after a ``crash`` (``minutes``), and fill drive C
          (``disk_full``).
        - lab - a server up to Windows Server 2003 refuses NTLMv2 over SMB if its
          ``clock_skew`` is beyond what Windows tolerates.
        - lab - an estate can age a server up to Exchange 2003 (``age``, ``event_logs``,
          and a cluster's ``resources``), as the example ``aged`` does.
        - manual - the troubleshooting pages explain each alarm and each heading of
          a run's last lines.
        - plan - a note says if the run stops pcAnywhere, and that ``mailops_exchange_keep_services``
          keeps it running.
        - plan - if a server already shows the number of your own hotfix, a note says
          that a later release under that number is skipped.
        - plan - the head of the page says if there is no uninstall.
        - preflight - the hint on where to find all checks points to the page of the
          change record, because ``-v`` also prints every task's result.
        - ready, plan, apply - the plan warns of a custom task with a module of ``ansible.windows``
          if the server's connection is one of this collection, over which that module
          cannot run.
        - rpc - a server with hundreds of Windows updates, or a cluster with many
          resources, is read in far fewer round trips, which shortens the outage of
          a virtual server.
      release_summary: 'A run outlasts a server that is briefly lost, and brings mail
        back sooner if a cluster node dies. Old servers with many Windows

        updates, or with a full event log, are read faster and judged more carefully.
        A run needs less processor time.


        **This release closes a security hole of 1.12.0**: a template in the working
        folder could run commands as the operator.


        It has no breaking changes. It finishes an update that 1.12.0 has begun, and
        approved plans stay approved. Some runs that would

        have harmed users, or have reported a false result, now stop: the entries
        below list them. ``docs/upgrading.md`` says what to do

        about the security hole.


        **After the upgrade:** If a store of Exchange 2000 or 2003 has failed for
        so long that the Application log no longer shows it,

        or only another node''s log shows its failure: Repair or delete it, or set
        ``mailops_exchange_databases_failure: continue``.

        Its next failed mount stops the run.


        It has not yet updated a real Windows or Exchange server.

        '
      security_fixes:
        - A template in the ``group_vars`` or ``host_vars`` of the working folder
          no longer runs commands as the operator, and no line of such a file is shown,
          as both could happen in 1.12.0.
        - The lab's ``serve --detach`` and ``replay`` no longer execute a ``lab.py``
          in the working folder.
    fragments:
      - aged-estates.yml
      - aged-servers-over-rpc.yml
      - cheaper-runs.yml
      - failed-smtp-beside-pending.yml
      - hotfix-of-55.yml
      - lab-mishaps.yml
      - later-stages.yml
      - lost-server-and-plan-notes.yml
      - lost-settings.yml
      - mishaps-in-clusters.yml
      - pages.yml
      - rehearsed-services.yml
      - rpc-requests.yml
      - site-commands.yml
      - site-remedies.yml
      - stopped-workers.yml
      - store-logs.yml
      - summary.yml
      - text-that-is-no-yaml.yml
      - troubleshooting-alarms.yml
    release_date: '2027-01-04'
  1.14.0:
    changes:
      bugfixes:
        - apply - a follow-up task names a cluster group that has only one possible
          owner, and that the run leaves offline on another node.
        - apply - a server that the run has restarted gets ``mailops_exchange_reach_timeout``
          instead of five minutes while a virtual server is offline for its move or
          upgrade, and instead of two hours in a pool with ``serve_with_updated``.
        - apply - a virtual server of Exchange 2000 or 2003 that the cluster has left
          offline on an excluded node, because its only updated node was down, is
          brought back by the rescue or by a rerun, and the last lines name the node
          that can run it.
        - apply - if a node of a cluster with Exchange 2003 or earlier is unreachable,
          the last lines say what to do about that node, and no longer advise leaving
          it out.
        - apply - if the store of another DAG member stops during an update, the last
          lines name that member and the switchover, instead of blaming the updated
          member.
        - apply - the check against upgrading a virtual server on a node whose Information
          Store has failed now also finds a failure during another node's Setup.
        - apply, verify - after a failed Setup of Exchange 2000 or 2003 that has left
          services stopped, the last lines advise the rerun instead of ``net start``.
        - apply, verify - the advice to run an installer by hand says to restart the
          server if the installer asks for that.
        - apply, verify, maintenance - a security update whose installer was ended,
          or has failed while no run was watching, no longer counts as installed because
          the server shows its build; run the package again, or delete the folder
          that the message names if you have already done so.
        - awx - each job gets a fresh inventory once you have rerun the playbook ``awx``,
          and the refusal of lost settings advises Git, because a sync erases typed
          variables.
        - cluster_group - a stranded group that arrives offline after a move no longer
          fails the task.
        - cluster_group, cluster_owners - no remedy advises adding a node with an
          older Exchange version to the possible owners.
        - cluster_owners - the list may lack the group's current node if that is no
          possible owner already.
        - cluster_resource - a resource that is taken offline while its group fails
          over twice no longer starts with the next move.
        - cluster_service - before it stops the service, the module waits up to five
          minutes for a virtual server that is pending on another node, so that a
          failing store can still fail over.
        - exchange55_cluster - after a crash during Setup, the advice says that the
          node which owns the group needs the service pack first.
        - exchange55_cluster - if the owner of the offline group is lost before the
          hotfix's installer has started, the run brings the group online on the other
          node.
        - lab - the mail test works in ``make practice``.
        - make setup, make rehearse - the set-up trusts the system's CA store, and
          no longer goes past an index or proxy in ``pip.conf``.
        - plan - on a narrow screen, ``plan.html`` says that the times of outages
          count from the start.
        - reinstall - a server whose installer was ended stays in maintenance mode
          until the package has been run successfully.
        - settings - a setting in the working folder's ``group_vars`` gives no warning
          if the run has a variable of that name, for example by a link.
        - settings - the remedy for broken YAML also names the indentation.
        - settings - the run warns of a setting that Ansible skips because it is outside
          ``vars`` in a YAML inventory, and a run that changes servers is refused
          if that setting is a restriction, such as the maintenance window.
        - update_install - up to Exchange 2003, an operator's Setup that a crash has
          interrupted no longer counts as installed because the registry shows it,
          nor does a hotfix of Exchange 5.5 after a crash or a timeout; a rerun installs
          it again, or you delete the file that the message names.
        - virtual_server - if the domain controller shows the upgrade of a virtual
          server late, the prompt and the error advise to replicate, and the rescue
          returns the virtual server to the updated node after event 1025.
      known_issues:
        - A hotfix of Exchange 5.5 has no exit code, so one that fails or is ended
          after the registry and ``store.exe`` show it can count as installed (see
          ``docs/exchange-2003/when-it-stops.md``).
        - In a DAG of two, mail can stay offline for two hours if the updated member
          dies while the other one is in maintenance mode.
      minor_changes:
        - change record - ``left_by_setup`` in ``record.json`` lists the servers whose
          services a failed Setup has left stopped.
        - change record - ``record.html`` and ``plan.html`` of a rehearsal say that
          the servers were simulated.
        - change record - the user impact is above the status of the servers, and
          the table of runs shows each run's digest.
        - connection_doctor - the options ``mail_test`` and ``mail_port`` check whether
          a server would accept the test message.
        - doctor, ready - if an address for the mail test is set, both warn of a server
          that would not accept the test message.
        - examples - the inventories set ``mailops_exchange_ask`` to ``always``, and
          end with their settings, so that a line that is added at the end is one.
      release_summary: 'A run notices more installers that have broken off
        after writing their version, and it brings back a virtual server that

        its cluster has left offline on an excluded node. A maintenance window outside
        ``vars`` in a YAML inventory is no longer lost.


        This release has no breaking changes. It finishes an update that 1.13.0 has
        begun, and approved plans stay approved. Some runs that

        would have harmed users, or have reported a false result, now stop: the entries
        below list them. ``docs/upgrading.md`` says what to

        do after the upgrade.


        It has not yet updated a real Windows or Exchange server.

        '
      security_fixes:
        - The manual says that whoever can write to the working folder can run programs
          as the operator, because Ansible itself runs plugins from there.
        - make install, make setup - if Python has no pip and the package index has
          a password in its address, the error no longer shows that password.
    fragments:
      - failed-installers.yml
      - hotfix-never-started.yml
      - interrupted-hotfix-55.yml
      - mail-port-and-pages.yml
      - pending-virtual-server.yml
      - release.yml
      - settings-outside-vars.yml
      - stranded-virtual-server.yml
      - upgrade-shows-late.yml
      - wait-after-restart.yml
    release_date: '2027-01-04'
