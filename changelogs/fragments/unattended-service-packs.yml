---
minor_changes:
  - catalogue - with the key ``answer_file``, a service pack of Exchange 2003 runs unattended outside clusters. Its unpacking is
    tried before any downtime, and so is the built-in unpacking of Exchange 5.5 for a custom ``command``.
bugfixes:
  - update_install - Windows Server 2003 needs no KB 938397, because a package that it cannot hash is read back over SMB.
  - preflight - the package of an operator's Setup is tested, too. Up to Exchange 2003, one that was not checked, as on a CD, gets a warning.
