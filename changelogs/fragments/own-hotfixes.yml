---
minor_changes:
  - catalogue - a hotfix of Exchange 5.5, 2000 or 2003 needs only a name such as ``exchange2000-kb123456``, and its package. The plan shows
    what was assumed, and which safeguards a long entry lacks. An incomplete entry gets one message with all missing keys.
  - catalogue - a long entry of such a hotfix gains its version's log phrases, so a file in use fails it. ``database_minutes`` implies ``databases``.
  - lab - an estate's own hotfix takes ``store_version``, and fits every service pack unless it has ``from``.
bugfixes:
  - update_install - KB870540 and KB831464 run without ``/log``, which they do not have. A hotfix whose command names no log is evaluated by
    ``%SystemRoot%\KBn.log``. Approved digests stay valid.
  - update_install - a failed step in Setup's log is no longer revoked by a later routine entry. The closing code ``0X80004002`` and a
    ``FileInUse::`` line without ``FileList`` no longer fail an update.
  - update_install - files that an unattended service pack of Exchange 2000 or 2003 leaves for a restart get that restart.
  - exchange_info - the last store fix for Exchange 5.5 SP3 is no longer taken for SP4.
