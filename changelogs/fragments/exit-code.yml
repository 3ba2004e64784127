breaking_changes:
  - >-
    apply, verify - exit code 0 now means that every server has what was specified. Both fail for a server that cannot get the
    update, and if ``exchange-newest-su`` cannot be known because the catalogue is older than Patch Tuesday. ``apply`` first
    updates all other servers, and ``ready`` announces it. Add Microsoft's current builds (for a timer, rerun ``timer`` with
    ``timer_catalogue=yes``), or specify one month's release. Exclude an old server with ``--limit``, or take it out of the
    inventory group.
  - verify - fails for an update of your own patch tool without a ``check`` file. Add one, or verify without that update.
  - >-
    verify - the metrics and the report are now written if no server can be reached. An unreachable server gives exit code 2
    instead of 4, so test for any code but 0.
  - >-
    verify - an empty offer of a WSUS is "not known" even if Windows was updated recently. That only warns. Add Microsoft's current
    builds for a definite verdict. An unclear row for Windows now has the reason ``old_windows``.
minor_changes:
  - apply - searches Windows Update before it plans the newest security update, as ``ready`` and ``verify`` do.
  - timer - proposes to read Microsoft's current builds if its runs ask for the newest update.
  - exchange_info - returns the number of a hotfix's later release in ``release_numbers``.
bugfixes:
  - >-
    apply, verify - a server is half installed if Windows Installer has logged a failure of its build and no success, whoever
    started the installation. A successful ``reinstall`` ends that.
  - reinstall - the exit codes 1601 and 1604 no longer count as a rollback, so the server stays in maintenance mode.
  - >-
    apply, verify - fail for a server that has an earlier release of a hotfix whose package has an ending such as ``-v2``. Install
    that package by hand.
  - >-
    Exchange 2000 and 2003 - a full Application log fails the check ``services_enabled``, and one that fills during the run stops
    it, because it would hide stores that do not mount. Enlarge the log.
  - security_fixes - the check fails if it cannot compare the fixes. Add Microsoft's current builds, or override it.
  - server_check - what could be read before the update, and cannot be read after it, no longer counts as healthy.
  - Exchange 2003 and earlier - another product's service that has stopped with Exchange is started again, except on cluster nodes.
