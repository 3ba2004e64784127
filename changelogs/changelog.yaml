---
ancestor: 3.0.0
releases:
  4.0.0:
    changes:
      breaking_changes:
        - plan - the canary no longer costs a wave for each kind of back-end. A DAG
          member, or a node that upgrades a virtual server, goes alone, and afterwards
          a server waits only for the first of its own kind. If you have a DAG or
          cluster beside other kinds of back-end, make the plan again, and have it
          approved. An update that has begun is finished under its approval, and hotfixes
          up to Exchange 2003 keep their digests.
      bugfixes:
        - DAGs - a member whose Outlook pages answer 500, or that has lost IIS or
          a Mailbox Transport service, is blocked for activation like one that cannot
          deliver. The block is now ``DatabaseCopyActivationDisabledAndMoveNow`` instead
          of the policy ``Blocked``, so it allows a failover. The playbook ``maintenance``
          fails for such a member; ``apply`` lifts either block after your repair.
        - DAGs - a run that leaves a DAG unfinished tests an updated member with the
          database that would fail back to it, even after the window's end. A member
          that ``--limit`` excludes is tested when it gets its first databases.
        - apply - a Pickup folder that was turned off after a server has passed its
          mail test gets a follow-up task, and stops no run.
        - apply - a rerun says that a virtual server is offline already, and that
          the approval covers its new digest.
        - apply - a virtual server whose mail does not flow on the updated node goes
          back to its previous node, unless it was upgraded.
        - apply - every prompt for an operator has all of its steps. After a front-end,
          that for a cluster node lacked the step that runs Setup.
        - apply - if W3SVC stays stopped on an updated back-end of Exchange 2000 or
          2003 outside a cluster, a rerun updates no other server until the service
          runs, or is disabled.
        - apply - if the only updated node of a cluster of Exchange 2000 or 2003 cannot
          run the virtual server, the last lines of the run and of its rerun name
          the idle node that can be updated by hand.
        - apply - the first confirmation names the update, and an answer that could
          not be saved is no ``yes``.
        - apply - the last lines say if the test message of a DAG member was delivered
          by another server.
        - apply - the question, the plan and its pages name a preparation of Active
          Directory, your ``choices``, and the end of the run at Microsoft's three
          hours for a CU. The question also has the window's end, the ticket, and
          any Edge Transport server whose mail flow cannot be tested.
        - captures - ``preflight`` on the replay of an older capture is no longer
          refused for ``health_readable``.
        - change record - a switchover whose mount fails is an outage of its database,
          and no longer "no outage seen".
        - exchange_roll - a play of its task files is refused if Ansible has dropped
          a setting from ``-e``, such as a dry run. Write ``-e NAME=VALUE``.
        - health checks - a copy's queue or seeding, and a page that answers 3xx,
          401 or 403, no longer fail a later check. They get a follow-up task.
        - health checks - a front-end of Exchange 2000 or 2003 is asked for Outlook
          Web Access on port 80, before and after its update. To go on without a repair,
          set ``mailops_exchange_web_failure`` to ``continue``.
        - health checks - a later check fails for what is worse than before the update,
          also between two maintenance windows, and ``ready`` and ``verify`` make
          it, too. After a deliberate dismount, go on with ``mailops_exchange_databases_failure=continue``.
        - health checks - a pilot is checked again when a run updates the servers
          that its ``--limit`` has left out.
        - health checks - a server that was given a product key, and has become a
          trial edition, fails its check. Enter the right key, and rerun.
        - health checks - the checks before the outages of a DAG grow with the number
          of its members, and no longer with its square.
        - health checks - updated servers of Exchange 5.5, 2000 and 2003 are checked
          again before later outages, at the end of a run, and by ``ready`` and ``verify``.
          An update no longer spreads beside a server whose mail is stuck, or whose
          services have died. Servers that an earlier release has updated have no
          baseline, and get no later check in that change.
        - last lines - after a run with a limit, such as ``reinstall``, they say ``partly
          done`` and lead to ``apply`` while other servers of the change lack the
          update.
        - last lines - the command for the next update no longer has the ticket of
          the finished one.
        - locks - a run with nothing to install respects the lock on a server whose
          change is not done.
        - mail_test - a blind copy that a transport rule adds no longer passes for
          the test message, and a group or a forwarding mailbox works as the test
          address.
        - mail_test - a failback or failover during the test no longer makes a healthy
          DAG member fail it.
        - mail_test - a health mailbox that has bounced before the update is avoided,
          and no longer blocks a healthy DAG member.
        - mail_test - a test that cannot be repeated, as when the tracking logs cannot
          be searched, is reported as ``MAIL FLOW IS UNKNOWN`` instead of ``MAIL DOES
          NOT FLOW``, and blocks no DAG member.
        - mail_test - on a busy Exchange 2000 or 2003, a test message that is stuck
          among other mail is found. To go on without a repair, set ``mailops_exchange_mail_failure``
          to ``continue``.
        - maintenance window - no outage begins if the window has ended during the
          checks before it. The hook ``before_turn`` now follows these checks.
        - plan - with ``mailops_exchange_records``, the estimate includes the time
          of health checks, mail tests and custom tasks, as the records show it. It
          used to say that a run fits into a maintenance window that was too short.
        - preflight - a CU after Subscription Edition CU1 is no longer refused beside
          or over Exchange 2019, or beside Exchange 2016. Microsoft has postponed
          that limit.
        - preflight - the evaluation key ``0000-0000-0000-0000-0000`` counts as no
          product key. It let a server with more than five databases become a trial
          edition. Set your key in ``mailops_exchange_product_key``.
        - reinstall - the question warns of a failed installer only if one has failed.
        - settings - a text that looks like a number, such as the ticket ``0031337``,
          stays as it is typed in ``-e '{...}'``.
        - update_install - the remedy for Setup's "Unable to set shared config DC"
          names the user right that the domain controllers may have lost.
        - update_install - with the answer ``manual``, Setup gets the evaluation key,
          as from the published installers. A resumed or later Setup never gets it.
        - verify - a server that has failed its check is never called patched.
      minor_changes:
        - DAGs - the preflight checks and the beginning of maintenance mode each open
          one Exchange session less for a member.
        - WinRM - Windows after Server 2003 needs fewer round trips.
        - health checks - the health and the mail flow of a server are tested in one
          task, and so in one Exchange session.
        - lab - ``make practice`` also takes an estate of Exchange 2003 or earlier,
          in which the commands of "Your first service pack" work as written.
        - mail_test - the new result ``due`` has the follow-up tasks of a test that
          cannot be repeated in full. The new option ``mailbox_on`` is for the roles.
        - web_test - a failure has the message and the advice of the other health
          checks.
      release_summary: Each updated server is compared with one record of its health,
        in every version of Exchange, until the whole change is done. Plans for a
        DAG or cluster beside other back-ends need a new approval. Read ``docs/upgrading.md``
        first.
    fragments:
      - article.yml
      - canary.yml
      - cu1.yml
      - estimate.yml
      - failed-switchover.yml
      - last-lines.yml
      - later-checks.yml
      - mail-test-trail.yml
      - summary.yml
    release_date: '2027-01-10'
