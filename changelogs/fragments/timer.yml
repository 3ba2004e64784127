minor_changes:
  - >-
    timer - ``timer_delay=yes`` updates one week later each month.
  - >-
    timer - each answer is checked when it is given, and asked for again if it is wrong. Lines can be edited, and answers such as
    ``Sat 10pm``, ``+6 hours`` or an address with a display name are understood.
  - >-
    timer - the mail of ``verify`` has the builds and ``patches.html``, and says which updates "patched" is about.
  - >-
    timer - after a rerun of the playbook, the service has its own ``/tmp`` and ``/var/tmp``, and writes no core dumps.
  - >-
    timer - the playbook can be tried in ``make practice``.
  - >-
    confirm - ``-e backup=system_state`` stores the confirmation of a backup, and ``ready`` prints that command.
  - >-
    awx - there is a job template for ``ready``, and ``awx_setup_delay`` launches the monthly workflow one week later.
bugfixes:
  - >-
    timer - the ``ready`` of the service plans for the window of the timer's next update instead of the next weekly one, and its
    subject has that date. Typed commands name the timer's date.
  - >-
    timer - the answer "no" no longer overrides the check ``backup_system_state``. A rerun of the playbook removes such an
    override, so you then have to confirm the backup before each window, or give a reason.
  - >-
    timer - a mail is sent again after a temporary error of the relay, and the service waits for a ``sendmail`` that delivers in
    the background.
  - >-
    timer - the service trusts the CA in ``SSL_CERT_FILE`` or ``SSL_CERT_DIR``, as the test mail does.
  - >-
    confirm - a KB number may have a blank, and the refusal of an unknown update no longer lists the whole catalogue.
  - >-
    packages - the title of a security update no longer ends with "newer than the catalogue".
security_fixes:
  - >-
    timer - the vault's password file is added to ``.gitignore``. Rerun the playbook in a folder of release 1.4.0, which also
    warns if Git already has that file.
  - >-
    timer - a proxy's password with a character such as ``#`` no longer gets into the unit or a mail. Mails also leave out the lines
    that Ansible quotes from a broken YAML file, which may have a password.
