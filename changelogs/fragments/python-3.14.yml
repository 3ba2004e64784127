---
minor_changes:
  - Python 3.14 is supported by ``make install``, ``make rehearse`` and the playbook ``dress_rehearsal``.
bugfixes:
  - lab - ``doctor`` no longer waits 30 seconds for its first logon to Active Directory if the estate has several servers.
