bugfixes:
  - >-
    apply - the setup of another product that is open but installs nothing, for example at its last page, no longer stops the
    update.
  - >-
    apply, maintenance - an installation by Windows Installer is also recognized by the file ``inprogressinstallinfo.ipi``, so
    that the run waits for an update that Configuration Manager installs.
  - >-
    apply, maintenance - if the installer of another product does not end within ten minutes, a server whose Exchange services are
    running returns to service with a warning. It is not restarted.
  - >-
    preflight - the check ``setup_running`` names every installer for which ``apply`` would wait, and fails while Windows Installer
    applies a patch.
