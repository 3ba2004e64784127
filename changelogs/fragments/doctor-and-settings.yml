security_fixes:
  - "doctor - it no longer starts PowerShell on a server when remote PowerShell fails. It suggests ``mailops_exchange_cmdlets: local`` instead."
  - "playbooks - ``mailops_exchange_cmdlets: local`` of a first server without cmdlets no longer starts PowerShell on another server."
bugfixes:
  - doctor - a certificate error or a missing right is no longer reported as a refused NTLM logon, and a check that fails only because another one has failed is skipped.
  - "windows-updates - the advice to change to ``psrp`` names ``ansible_psrp_protocol: http`` and ``ansible_psrp_auth``. Without the first, ``psrp`` uses port 5986."
