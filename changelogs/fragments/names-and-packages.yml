security_fixes:
  - ansible-core 2.18.1 or later is required. With 2.18.0, a value in a server's registry could run a command on the control node (CVE-2024-11079).
  - packages - a file name can no longer change the build of a known update, which made ``apply`` and ``verify`` report a missing
    security update as installed. A name that contradicts the catalogue is refused.
  - cmdlets - a server's registry no longer chooses where the cmdlet account logs on. If neither the inventory nor Active Directory
    confirms the server's name, ``negotiate`` and ``basic`` use its address in the inventory.
  - apply, maintenance - a host that has the computer name of another server is refused, because the cmdlets would change that one.
  - Active Directory - NTLM is no longer used if Kerberos is chosen for any host of the run.
bugfixes:
  - apply - a state file with a missing field no longer ends the plan with ``KeyError``.
  - make install - a download with a wrong hash stops the installation with pip's reason, and ``ansible.windows`` is upgraded with the collection.
