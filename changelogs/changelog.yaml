---
ancestor: 2.0.0
releases:
  3.0.0:
    changes:
      breaking_changes:
        - An upgrade of Exchange 2019 or Subscription Edition RTM to CU1 or later
          needs the answer ``product_key`` under ``choices``.
        - The control node needs Python 3.15, ansible-core 2.22.1 or later, and the
          releases of the libraries in ``requirements.txt``. With an older Python,
          ``make install`` changes nothing, and says how to get 3.15. For AWX, build
          the image on Fedora 45.
        - 'mailops_exchange_canary - it is true by default, so one server of each
          kind is updated and checked before the others. A bad hotfix used to reach
          all single servers up to Exchange 2003 at once. Several servers of a kind
          need one more wave, and every digest changes. Approve the plan again, or
          set ``mailops_exchange_canary: false``.'
        - make install - the libraries for Kerberos are always compiled, also if conda
          is installed. The message names the Linux packages for that. After the upgrade,
          you can delete a folder such as ``.kerberos-3.12`` beside ``venv``.
        - 'preflight - the new check ``health_readable`` fails if a health check that
          is set to ``stop`` cannot be read, such as the web pages behind a closed
          port 443. Such a check used to pass every update. Open the port, or set
          ``mailops_exchange_web_port: 0``.'
      bugfixes:
        - Subscription Edition CU1 has its real build, 15.2.2956.4, so a run from
          a share also installs its security update. The catalogue has its Active
          Directory versions, and the KB articles of CU1 and of December 2026.
        - The preflight check ``prerequisites`` asks for Visual C++ v14 before CU1,
          and no longer for the runtimes of 2012 and 2013.
        - apply - Patch Tuesday no longer clears a failed health check or mail test.
        - apply - a Setup that somebody starts between the plan and the server's update
          needs the same proof as any other. Without its success event, the run asks
          the operator up to Exchange 2003, and repeats a security update. It used
          to end ``done``.
        - apply - after Ctrl-C, the last lines name the prompt that was open and say
          whether mail is available. A step that had not begun no longer causes "downtime
          unknown".
        - apply - if a worker of Ansible is killed, as for lack of memory, the run
          ends with its record and the command to continue, once the other servers
          of the wave have been updated. It used to hang.
        - apply - with ``mailops_exchange_ask``, a rerun asks, too. Only what an earlier
          run has left out of service is returned first.
        - custom tasks - a hook is refused before any change if it can end its host
          by a variable from ``register`` as a mapping.
        - doctor - it fails if the connection account would run Setup of Exchange
          2003 or earlier, and is no Exchange administrator.
        - mail_test - a DAG member no longer counts as tested if only a partner has
          carried the message. It is listed as untested, with the reason and the remedy.
          Such a way has the result ``bypassed`` in ``baseline``.
        - mail_test - a ``recipient`` with an umlaut is refused with a message, and
          not with a traceback.
        - mail_test - a front-end's message goes to a back-end of the inventory, and
          not to one that may be retired.
        - mail_test - servers without message tracking are no longer searched, and
          nothing is awaited if no log can show the message.
        - mail_test - the Pickup folder is read from ``PickupDirectoryPath``.
        - mail_test - the message goes to a database that is active on the tested
          server, and the server that holds it up is blamed (``cannot_deliver``).
        - mailops_exchange_members_at_once - two runs could choose different members
          to update together, if databases were away from their preferred members.
          The digest of an approved plan then did not match.
        - ready - the advised command no longer confirms a setup account that the
          preflight checks have rejected.
        - settings - a correct inventory is no longer refused because a host or a
          later line overrides a setting, because it shares its variables with staging,
          or because of a dated copy or another product's nested key. The file of
          a retired host only causes a warning, unless it has a maintenance window,
          check mode or an approval.
        - 'settings - a run that changes servers is refused if Ansible drops a setting
          from ``-e``, as in ``-e "mailops_exchange_rehearsal: true"`` or below ``vars:``
          in a file, or ignores ``check_mode`` on the import of the playbook. Such
          a run used to install the update.'
        - verify - a server whose mail test has failed is reported as unhealthy.
      major_changes:
        - apply - a DAG member is tested with a database that is active on it. If
          it cannot deliver, its databases are switched over, and it stays blocked
          for activation until a rerun has tested it.
        - apply - since Exchange 2013, an updated server is compared with its baseline
          again before each later outage and at the end of every run, also after a
          kill. A server that breaks after its own check now fails the run, and no
          further server is updated.
      minor_changes:
        - Follow-up tasks name blocked mitigations, and those that a cumulative update
          may erase. ``organization_info`` returns ``blocked_mitigations``.
        - The secret setting ``mailops_exchange_product_key`` gives Setup of Subscription
          Edition CU1 its new product key. In AWX, it is ``awx_setup_product_key``.
          A follow-up task names a server that has become a trial edition.
        - apply - a prompt ends with the commands for a success and for a failure,
          and you can give both on the control node, too.
        - apply - a run that will wait for its maintenance window first shows its
          checks, its user downtime, and whether the approved digest fits.
        - apply - the screen is shorter. A prompt for a further server shows only
          what differs and its warnings, a restart that is not needed has no line,
          and a wait is reported every ten minutes.
        - apply - with ``mailops_exchange_ask``, it asks at the terminal for the missing
          confirmations, such as the release notes and a backup, and stores them after
          your ``yes``.
        - change_record - the page shows the approved plan and the maintenance window
          of each run, and says if a run overrode the inventory's window.
        - mail_test - a second message is sent halfway through the wait, so that one
          deferred message does not stop a run.
        - mail_test - if a rule against spoofing blocks the test message, the next
          one has a sender outside the site's domains, and causes no bounce. A blocked
          message no longer counts against ``mailops_exchange_mail_test``.
        - make install - if it replaces the environment, it names the libraries that
          you had added.
        - make install - it brings ``ansible.windows`` 3.9.2.
        - plan - an Edge Transport server no longer shares a wave with the last Mailbox
          server of its site, which its mail test needs. Such plans get one more wave,
          and a new digest.
        - plan - the pages show each server's build before and after the update.
        - plan, apply - the new setting ``mailops_exchange_ticket`` puts your change
          ticket into the plan, the change record and the timer's mail. AWX's surveys
          ask for it after you run the playbook ``awx`` again.
      release_summary: A run is ``done`` only if the updated servers are healthy at
        its end. This release needs Python 3.15 and ansible-core 2.22. Read ``docs/upgrading.md``
        first, above all if you have blocked the mitigation M2.1.0.
      security_fixes:
        - Earlier releases advised blocking and deleting the mitigation M2.1.0. It
          is now the only protection against CVE-2026-145693. If you have blocked
          it, remove M2.1.0, and no other entry, from ``MitigationsBlocked`` with
          ``Set-ExchangeServer``. ``docs/upgrading.md`` has the commands.
        - No run advises the registry value ``EpmapSavedContextCap`` any more, which
          weakens a protection of RPC.
        - The preflight check ``security_fixes`` fails if Subscription Edition CU1
          would take away the fixes of November or December 2026.
    fragments:
      - canary.yml
      - cu1.yml
      - health_readable.yml
      - later_checks.yml
      - lost-settings.yml
      - mail-test.yml
      - pages.yml
      - python.yml
      - questions.yml
      - rounds.yml
      - summary.yml
      - uncalled_setup.yml
    release_date: '2027-01-09'
