security_fixes:
  - "doctor - it no longer starts PowerShell on a server when remote PowerShell fails. It suggests ``mailops_exchange_cmdlets: local`` instead."
  - "playbooks - ``mailops_exchange_cmdlets: local`` of a first server without cmdlets no longer starts PowerShell on another server."
bugfixes:
  - doctor - a certificate error or a missing right is no longer reported as a refused NTLM logon, and a check that fails only because another one has
    failed is skipped.
  - "windows-updates - the advice to change to ``psrp`` names ``ansible_psrp_protocol: http`` and ``ansible_psrp_auth``. Without the first, ``psrp``
    uses port 5986."
  - settings - a time such as ``22.30`` is read as 22:30 instead of 22:00, and is printed as it was understood. ``22.5``, and offsets that no time
    zone has, are refused.
  - "settings - an unquoted ``mailops_exchange_backup_age: 24:00``, which YAML reads as 1440 hours, is refused, and a notice says what a timeout such
    as ``1:30`` means (ansible-core 2.19 and later)."
  - settings - a setting of the whole run that only some of its servers have, such as the directory beside an Edge Transport server, applies to all of
    them instead of being refused. Different values are still refused.
  - maintenance - hooks get every key of a plan in ``exchange_roll_current`` and ``exchange_roll_turn``, so that those written for updates no longer fail.
  - playbooks - an import no longer ends a playbook with other plays if the inventory or ``--limit`` leaves no Exchange server. It is skipped with a warning.
  - playbooks - Windows variables in ``group_vars/all``, such as ``ansible_shell_type``, no longer break the wait for the maintenance window or a
    wave, or the playbook ``awx``.
  - awx - ``awx_setup_update`` accepts a list, and every list of names accepts a text. Any other form is refused before the first change.
