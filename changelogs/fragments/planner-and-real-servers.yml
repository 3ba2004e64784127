minor_changes:
  - plan - a notice says that a lookup in ``ansible_password``, other than ``env`` or ``file``, must work until the run ends.
bugfixes:
  - >-
    plan - Exchange 5.5 beside a cluster, a service pack with ``upgrades_virtual_server`` set to false on an Exchange 2003
    cluster, and nodes with different versions or unsuitable possible owners get a refusal with the cause instead of a crash.
  - plan - an Edge Transport server that is out of service no longer counts as cover for another one in the notices.
  - update_install - a running hotfix with a name such as ``Q326322enui386.exe`` is seen on NT 4.0 and Windows 2000.
  - apply - a server that a run has changed is waited for while the domain controller is away, also if that is the only DNS server or KDC.
  - exchange_services - the timeout names the service of Exchange 5.5 that hangs while it stops.
  - change record - up to Exchange 2003, the column for missing updates says "nothing planned" instead of "nothing".
  - change record - a run with the digest of a finished change no longer says that its record lacks a part.
