security_fixes:
  - awx - no template asks for a limit any more, by which whoever could launch ``doctor`` or ``server_maintenance`` could
    read the passwords of the credentials. Rerun the playbook ``awx`` to turn the prompts off, and change these passwords
    if operators must not know them. ``server_maintenance`` now asks for the server in its survey (``maintenance_server``),
    which its schedules have to answer.
  - With Kerberos chosen, Active Directory is no longer asked by NTLM if there is no ticket. Name the domain controller by
    its full name.
  - winrm - variables ``ansible_psrp_*`` are no longer ignored. One that asks for another address, account, logon or
    protection than is in force is refused.
  - winrm - a compressed response no longer passes the limit of 64 MB, an unencrypted one is refused in any form, and an
    error of a gateway no longer turns off the protection against account lockout.
  - server_maintenance - the name in a server's state file no longer decides which server the cmdlets change.
  - Texts of Exchange's cmdlets are shown without control codes with ``-vvv``, too.
bugfixes:
  - A domain controller that closes several connections in a row, or restarts, no longer stops the upgrade of a virtual
    server or the preparation of Active Directory.
  - database_move - a database that was moved although the response was late or lost is reported and recorded as moved,
    and so are the moves before a lost connection. Other steps keep their state before such a change in the record, too.
