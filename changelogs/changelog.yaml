---
ancestor: 1.14.0
releases:
  2.0.0:
    changes:
      breaking_changes:
        - A module in your own play does not take down an undrained DAG member whose
          copies cannot be read. Drain it, repair the cmdlets, or set ``mailops_exchange_copies_left``
          to ``0``.
        - A site's copy of a topology's role is refused, where the original ran in
          its place without a word. Import the collection's role, and add tasks with
          ``mailops_exchange_step_tasks``.
        - An answer file with a password is refused, because SMB 1 would send it unencrypted.
          Delete the value, or let an operator run Setup.
        - If one front-end of an Exchange 2003 pool fails, the updated ones now rejoin
          the pool. Set ``mailops_exchange_set_failure`` to ``hold`` to keep them
          out. If a front-end takes over ten minutes to restart, raise ``mailops_exchange_reach_timeout``.
        - On Windows Server 2012 R2 and later, the password of a share no longer goes
          onto a command line if WMI cannot open the share. Put the package on the
          control node.
        - SMB 1 must be signed. A member server of NT 4.0, Windows 2000, or Server
          2003 before SP2 is refused before any change, also over WinRM or as a file
          server. Enable signing there (``EnableSecuritySignature``), or set ``mailops_exchange_signing``
          to ``when_possible``. To finish an interrupted update, rerun with ``-e mailops_exchange_signing=when_possible``.
        - The preflight check ``quorum`` fails for a Majority Node Set of two nodes
          without a witness. Add a witness, or override the check.
        - The script for ``mailops_exchange_cmdlets=local`` also runs ``Get-Mailbox``,
          so it has another SHA-256. If AppLocker or Windows Defender Application
          Control allows it by hash, add the new one from ``docs/security.md``.
        - With ``mailops.exchange.winrm`` and Exchange 2013 or later, a user ``name@REALM``
          means Kerberos. To keep NTLM, as for IP addresses, set ``mailops_exchange_transport``
          to ``ntlm``.
        - Write ``adc_info``, ``adc_schema_maps`` and ``adc_upgrade`` for the modules
          ``connector_info``, ``connector_maps`` and ``connector_upgrade``.
        - apply - a hotfix of Exchange 5.5 fails if its log lacks the line ``User
          Rights:``. If your logs end otherwise, set ``log.success`` in the hotfix's
          catalogue entry to their last line, or to ``[]``. Remove a ``log.success``
          that no log has.
        - apply - an address in ``mailops_exchange_mail_test`` that a server rejects
          or bounces refuses the run, and ``ready`` fails for a rejected one. Correct
          the address, or remove it. A valid one gets two messages for each server.
        - apply - every run that changes a server dials port 25, writes a message
          into the Pickup folder, and runs ``Get-Mailbox``. Set ``mailops_exchange_mail_port``
          to ``0`` to dial nothing, or ``mailops_exchange_mail_test`` to ``none``
          to turn the test off. Removing the address no longer does that.
        - apply - tell your operators to follow the new last step of the prompt for
          Setup, also that of Active Directory Connector and Mailbox Manager. It deletes
          ``confirm-NAME.txt``. Otherwise the run stops after two hours, and ``verify``
          fails.
        - apply, verify - exit code 0 now means that every server has what was specified.
          Both fail for a server that cannot get the update, and if ``exchange-newest-su``
          cannot be known because the catalogue is older than Patch Tuesday. ``apply``
          first updates all other servers, and ``ready`` announces it. Add Microsoft's
          current builds (for a timer, rerun ``timer`` with ``timer_catalogue=yes``),
          or specify one month's release. Exclude an old server with ``--limit``,
          or take it out of the inventory group.
        - catalogue files, estates and fault files - a file that is indented with
          both tabs and spaces, or that ends with Ctrl-Z, is refused with its line,
          because the depth of a tab is a guess. Indent with spaces, and delete that
          character.
        - change record - inventories that are run from one folder no longer share
          a record. The first one that writes a record keeps ``mailops-exchange-record``,
          and each other one gets a subfolder such as ``inventory-test``. If you have
          several, run ``plan`` first with the inventory that should keep the existing
          records and approved plans. ``MAILOPS_EXCHANGE_RECORD_DIR`` works as before.
        - cluster_group - a running virtual server is not moved to a node with an
          older service pack. Update that node first, or use the new option ``force``.
        - cluster_node - the task files ``free`` and ``update`` are gone, because
          they ran without a lock, health checks or a rescue. Use the role ``exchange2003_cluster``
          or ``exchange2000_cluster``, with the hook ``before_installation`` for tasks
          on the empty node.
        - custom tasks - write ``exchange_roll_check_mode`` for ``exchange_roll_rehearsal``.
          In the tasks for a load balancer, write ``load_balancing_pool`` for ``exchange2003_frontend_set``,
          and ``load_balancing_drain_timeout`` for ``exchange2003_frontend_drain_timeout``.
        - exchange_roll - the second names of six task files are gone. In ``tasks_from``,
          write ``facts`` for ``look``, ``pre_run`` for ``begin``, ``main`` for ``turn``,
          ``standalone`` for ``alone``, ``failback`` for ``finish``, and ``cleanup``
          for ``close``.
        - exchange_roll - the task files ``start`` and ``main`` fail before ``mailops_exchange_start_after``,
          which a playbook without ``start_run`` ignored. Start that playbook in the
          window, or add ``-e mailops_exchange_start_after=``.
        - make install - give ``FOLDER`` once if your last installation was 1.3.0
          or earlier.
        - plan - digests of 1.x are no longer valid, because a digest now covers exactly
          the command lines and logs that a run uses. Make each pending plan again,
          and have it approved. With an old digest, ``apply`` only finishes or returns
          the servers that an interrupted run has begun.
        - preflight - a failed test of the setup account or of the copy now always
          stops the run, also if a prerequisite has no package. If your replaced steps
          need neither, set ``mailops_exchange_setup_trial`` to ``false``.
        - 'settings - any setting that is written but does not reach the run now fails
          ``ready``, and refuses a run that changes servers. That includes the settings
          of a retired host or an empty group, a key that one file has twice with
          different values, and a setting that names an undefined variable. Run ``ready``,
          and move or delete each line that it names, or end it with ``# mailops:
          not for every run``. Add ``| default('''')`` to an optional variable.'
        - terminal - ``-v`` lists all steps and checks without Ansible's raw task
          results. For those, use ``-vv``.
        - timer - in a terminal, the first setup asks for ``timer_delay`` and ``timer_override_databases``
          unless you give them with ``-e``.
        - server_check - delete the option ``refusing_mail``. The roles save the baseline
          of the mail test in its place.
        - update_install - a service pack is not begun on a back-end while Active
          Directory shows an older front-end. Update the front-ends first, or use
          the new option ``force``.
        - update_install, exchange_info, virtual_server - in your own tasks up to
          Exchange 2003, an operator's Setup that logs no success has to be confirmed.
          ``update_install`` waits for that on a cluster node without a virtual server
          and before a hotfix, ``exchange_info`` with ``expect`` fails without it,
          and ``virtual_server`` refuses. No playbook needs a new task.
        - update_package - delete the option ``via``, which had no effect.
        - verify - an empty offer of a WSUS is "not known" even if Windows was updated
          recently. That only warns. Add Microsoft's current builds for a definite
          verdict. An unclear row for Windows now has the reason ``old_windows``.
        - verify - fails for an update of your own patch tool without a ``check``
          file. Add one, or verify without that update.
        - verify - the metrics and the report are now written if no server can be
          reached. An unreachable server gives exit code 2 instead of 4, so test for
          any code but 0.
      bugfixes:
        - A file of the run that a virus scanner holds for some seconds no longer
          stops the run, or prolongs an outage. The write, rename or deletion is repeated
          for 15 seconds, over WinRM and SMB.
        - A front-end whose Setup is reported as failed after it has rejoined its
          pool leaves the pool again, if a confirmed member serves.
        - A policy that forbids ``reg.exe`` is named as the cause, instead of a missing
          registry key.
        - DAG - a failed and suspended copy is reported with Exchange's error, and
          the advice is to resume it before any reseed. Other remedies that delete
          or restore something name their price.
        - DAG - a member's activation policy is restored even if the run's block has
          not reached that member's Active Directory site.
        - DAG - a rerun beside a member that is still in its update says so in one
          line, and no longer warns of quorum and copies.
        - DAG - a run that is stopping no longer waits two hours for a dead member
          before it prints its last lines.
        - DAG - after a refused lossless switchover, the run reads whether Exchange
          has failed over by itself. Its advice no longer promises that Safety Net
          delivers lost messages again, and says to keep the dead member's disks.
        - DAG - after a stop, a database that no server of the run could read is listed
          as unknown if its DAG has lost mail.
        - DAG - if a member dies while another one is in maintenance mode, the run
          waits ten minutes for its restart, and then lets the other member take over.
          Users could be without mail for two hours.
        - DAG - no installation starts on a member whose copy could replace the active
          copy of a dead member, and no database is switched over for an update that
          another member's absence prevents. Bring that member back, and rerun.
        - Exchange 2000 and 2003 - a full Application log fails the check ``services_enabled``,
          and one that fills during the run stops it, because it would hide stores
          that do not mount. Enlarge the log.
        - Exchange 2003 and earlier - another product's service that has stopped with
          Exchange is started again, except on cluster nodes.
        - Exchange 2013 and later - the health check compares all automatic services
          of Exchange, and is repeated if Windows restarts before the run ends. A
          service that stops later without a restart gets a follow-up task. A run
          could end ``done`` without ``MSExchangeRPC``. ``apply`` and ``verify`` now
          also fail if that service, ``MSExchangeRepl``, ``MSExchangeServiceHost``
          or ``W3SVC`` is automatic and was stopped before.
        - The service of a cluster resource is not stopped as an interfering one,
          which made its group fail over.
        - apply - a DAG member that moves no mail no longer passes because port 25
          has handed the test message to its partner.
        - apply - a hook between two waves may take four hours. After about half an
          hour, it ended Ansible with "Exceeded maximum object depth".
        - apply - a hotfix of Exchange 5.5 that broke off after it had written the
          registry no longer counts as installed. One that has only outlasted the
          timeout no longer needs a file to be deleted.
        - apply - a maintenance window or a dry run no longer gets lost in an inventory
          that Ansible cannot parse, below a misspelt ``vars:``, or in a file that
          Ansible skips, such as ``exchange_servers.yml.txt``.
        - apply - a path in a prompt is no longer wrapped at a hyphen.
        - apply - a rerun no longer warns that a server which is still in its update
          would not accept mail.
        - apply - a rerun whose steps are not the approved ones, or whose approved
          plan is lost, finishes the cluster node that has begun and brings its virtual
          server online, before it refuses the rest.
        - apply - a rerun without a valid approval, or after the window, brings a
          virtual server online that a killed run has left offline on the old node,
          and does not update that node.
        - apply - an operator's Setup that died unreported, or crashed while the System
          log was full, no longer ends with ``done``.
        - apply - if the approved digest is not that of the plan, the last line leads
          to a new plan, instead of repeating the refused command.
        - apply - no update begins before the maintenance window if the control node's
          clock is set back, or after it if the window ends during the hooks before
          a wave.
        - apply - up to Exchange 2003, a repeated Setup that logs no success keeps
          Exchange stopped for five minutes, no longer for two hours, if the operator
          neither confirms it nor reports a failure.
        - apply, update_install - no hotfix is installed on a service pack that broke
          off unwatched, or on another hotfix that has failed. ``verify`` fails for
          both, whatever update is specified.
        - apply, verify - a server is half installed if Windows Installer has logged
          a failure of its build and no success, whoever started the installation.
          A successful ``reinstall`` ends that.
        - apply, verify - fail for a server that has an earlier release of a hotfix
          whose package has an ending such as ``-v2``. Install that package by hand.
        - change record - ``record.json`` and ``record.html`` are those of the update,
          also if another command has run in the same folder meanwhile.
        - change record - after Ctrl-C or a kill, the record has the step that was
          cut off, such as an installation. After a rerun, its page shows the preflight
          checks and the digest with which the change began.
        - change record - every page of a rehearsal says that the servers were simulated,
          also ``plan.md``, ``patches.html``, and the pages of ``make practice`` and
          ``make lab``. ``record.json`` and ``plan.json`` then have the key ``simulated``.
        - change record - the page and the last lines say "no outage seen" instead
          of "never offline" and "always available", because a run does not watch
          the servers between its steps.
        - lab - virtual servers always have loopback addresses, and a replay dials
          no address or name of its capture. A mail test against the lab could reach
          a real machine at an address such as 10.1.0.12.
        - mail_test - the lines of the test message end with CRLF, so a connector
          that rejects bare line feeds accepts it.
        - preflight - a confirmation that names an update no longer passes ``windows_level``,
          ``edition``, ``organisation_right``, ``setup_account`` or ``connector``
          for another update. Confirm the check again for the new update.
        - reinstall - the exit codes 1601 and 1604 no longer count as a rollback,
          so the server stays in maintenance mode.
        - security_fixes - the check fails if it cannot compare the fixes. Add Microsoft's
          current builds, or override it.
        - server_check - after an interruption, a rerun knows the errors that a server
          logs at every start, and no longer makes follow-up tasks of them. The text
          of an event is not cut within a word.
        - server_check - what could be read before the update, and cannot be read
          after it, no longer counts as healthy.
        - server_maintenance - ``Redirect-Message`` is always run. Outgoing mail stayed
          on a server whose internal queues were empty.
        - timer, performance_optimizer - a comment in a legacy code page, in a unit
          of systemd or in the answer file, is no longer refused.
        - windows-updates - a server's update stops after 100 failed calls of Windows
          Update, also if others succeed between them. Ansible could otherwise reach
          its limit of nested includes, and end without the rescue.
      major_changes:
        - apply - mail flow is tested without any setting. Each server gets a message
          through its Pickup folder and one by SMTP, before the first change and after
          its update. If a way then proves less, no later wave begins.
        - apply - up to Exchange 2003, a new version no longer proves that Setup has
          succeeded. The proof is an exit code, Setup's event, the last line in the
          log of a 5.5 hotfix, or the operator. Without one, mail returns as before.
          The run then pages the operator, and waits before a virtual server comes
          to the node, before a hotfix, and before the next server.
      minor_changes:
        - DAG - the plan names a witness server that must not restart during the run.
          If the DAG has lost quorum, the change record says that the downtime is
          unknown.
        - Several messages now say what to do, and the terminal no longer shows the
          ids of the plan's rules beside a problem. The source of a known error is
          in plain words.
        - apply - searches Windows Update again at its end if an update of Exchange
          was offered, or if a rerun could not search first.
        - apply - searches Windows Update before it plans the newest security update,
          as ``ready`` and ``verify`` do.
        - apply - the question before the wait for a maintenance window shows the
          user downtime, and the preflight checks that still have to pass. Every question
          shows the KB numbers.
        - change record - ``record.json`` has the servers of each follow-up task in
          ``follow_ups``, beside the sentences in ``due``.
        - confirm - with ``-e check=...``, the playbook stores every check that can
          be confirmed, such as ``organisation_right``, for the update that you name.
          The last lines of a terminal offer only this playbook. ``stated`` and ``mailops_exchange_statements``
          work as before.
        - dag_info - a failed copy has Exchange's ``error``.
        - directory_info - returns the System Attendant's address and the Pickup folder
          of Exchange 2000 and 2003.
        - exchange_info - returns the number of a hotfix's later release in ``release_numbers``.
        - mail_test - ``recipient`` is optional. ``state=baseline`` and ``before``
          compare mail flow before and after an update.
        - make install - a new control node gets Python 3.15 and ansible-core 2.22,
          if that Python is installed. An upgrade keeps its Python.
        - ready, plan - a name in ``mailops_exchange_keep_services`` that no server
          has gets a warning.
        - servers - the working folder ``C:\mailops`` of versions before 1.0.0 is
          still read. Its announced end is withdrawn.
        - timer - proposes to read Microsoft's current builds if its runs ask for
          the newest update.
      release_summary: 'Exit code 0 means that every server has the update, and a
        Setup up to Exchange 2003 counts only with a proof of its success. Mail

        flow is tested without any setting, SMB is signed, and a setting that does
        not reach the run is refused. A DAG without mail says so

        within minutes.


        This release has breaking changes, and every approved plan needs a new approval.
        It finishes an update that 1.14.0 has begun, and

        reads all files of earlier releases. ``docs/upgrading.md`` has the steps for
        a site that comes from 1.x.


        It has not yet updated a real Windows or Exchange server.'
      removed_features:
        - The internal module ``carry_out``, the internal filters ``turn_parts``,
          ``prepare_parts`` and ``finish_parts``, and the former names of internal
          modules are gone.
      security_fixes:
        - Edge Transport - the mail scanner keeps running, because mail passed unscanned
          after a restart.
        - settings - no template in the ``group_vars`` and ``host_vars`` next to an
          importing playbook is evaluated any more.
    fragments:
      - dag.yml
      - digests-and-text-files.yml
      - exit-code.yml
      - held-files.yml
      - lost-settings-and-waits.yml
      - mail.yml
      - old-names.yml
      - one-way-to-confirm.yml
      - proof-of-setup.yml
      - safe-defaults.yml
      - summary.yml
      - the-screen.yml
      - true-record.yml
      - windows-update-failures.yml
    release_date: '2027-01-08'
