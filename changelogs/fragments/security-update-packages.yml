---
bugfixes:
  - update_install - the ``.exe`` of a security or hotfix update is started without ``/norestart``, which it refuses. If it
    restarts Windows, the run waits for the server and goes on, also without an exit code if Windows Installer has logged the
    success. Remedies name its log below ``Logging\Update\msi``.
  - update_install - an ``.exe`` in ``source`` is no longer given to ``msiexec``.
  - catalogue - ``exchange-newest-su`` takes a downloaded update that is newer than the collection, and ``verify`` no longer asks
    to download a package that is there.
  - catalogue - a newer update in the folder is refused instead of ignored if it does not say its build, or if it is a ``.cab``
    next to an older ``.msp``. It is no longer taken for the update on which it is based.
  - preflight - newer packages in the folder no longer make an old cumulative update count as supported.
minor_changes:
  - doctor - the ``.msp`` of the Microsoft Update Catalog is named before the ``.exe`` of a security update.
