minor_changes:
  - >-
    catalogue - a short entry for a hotfix of Exchange 5.5 now runs unattended, as the setup account, if its file's name begins like
    ``Q123456`` or ``Exchange5.5-KB123456``. Approved digests stay valid, and a run still waits for an operator whose prompt is open.
    An operator also still installs it if the setup account is unusable, or if the package cannot be read, as on a CD.
    Set ``command`` to null to keep the operator in every case.
  - catalogue - the name of a new update may be written in any letter case.
  - catalogue - the message for an unknown hotfix up to Exchange 2003 prints the entry to add, and no longer suggests another hotfix.
security_fixes:
  - >-
    update_install - a site's own hotfix, and a renamed or translated service pack with an ``extract``, no longer run from their folder on the server,
    where other users may have put files. They are copied to the working folder first. If there is no room, the run warns.
  - catalogue - the text of an answer file that is pasted into ``answer_file`` no longer appears in the output and the change record.
bugfixes:
  - >-
    winrm - a command line that begins with a quoted program keeps its quotes. Windows removes the first and the last one, which broke the
    unpacking of an unattended service pack, and ``raw`` tasks with a quoted program.
  - >-
    catalogue - "failed, returning error code" no longer fails a service pack whose ``log.failure`` lacks that phrase, unless your
    own ``log.final`` has it.
  - >-
    preflight - the check ``package`` refuses an answer file that is encrypted with ``ansible-vault``, and a ``command`` or ``extract``
    that begins with a switch, where a server would use them. These used to fail only when the server was out of service.
  - >-
    catalogue - a list of hashes is searched for the file name in ``package.path`` first. The output of ``certutil`` is also read in a
    legacy code page, and with several files in it.
  - update_install - ``update.exe`` and ``setup.exe`` on a server always run beside their files, also if ``package.file`` names them.
  - terminal - the warnings of a task are also shown if the task fails.
