---
breaking_changes:
  - >-
    The new preflight check ``security_fixes`` fails if a cumulative update would take away fixes of a server's security update.
    Specify ``exchange-newest-su`` after the cumulative update, or override the check.
minor_changes:
  - >-
    The new playbook ``catalogue`` writes the current builds from Microsoft's Security Update Guide into a catalogue file. With
    it, ``verify`` proves by builds whether Exchange and Windows are patched, whatever the update source.
  - >-
    ``doctor``, ``preflight``, ``plan`` and ``apply`` warn of an outdated catalogue. The plan names packages that fit no server.
  - The lab's estates have the keys ``waiting_hotfixes`` for a server, and ``revision`` for an offered Windows update.
bugfixes:
  - >-
    verify - Microsoft Update makes up for an outdated catalogue only for the newest known cumulative update, and only for six
    months. Other servers are not known to be patched.
  - >-
    A server whose specified Windows updates wait for a restart is no longer patched, and ``apply`` restarts it in maintenance
    mode.
  - The security update of December 2026 can be specified and confirmed by the KB number in its signed package.
  - The links of hotfix updates and paid security updates lead to the KB article, because the Update Catalog may lack them.
