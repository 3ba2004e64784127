minor_changes:
  - make install - Kerberos is compiled without optimization, in less than half the time.
  - make test - it is quicker, and always includes Exchange 5.5 to 2003. The new target ``long-tests`` has whole playbooks and long searches.
  - make help - the targets are shown in groups.
bugfixes:
  - In a clone by Git for Windows, ``make`` and the playbooks say that its symbolic links are lost, and how to clone it again.
security_fixes:
  - make install - it no longer runs the Python of a saved folder that belongs to another account, but names that folder and leaves it
    alone. ``FOLDER=...`` still upgrades it.
