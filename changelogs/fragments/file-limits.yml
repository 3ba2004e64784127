---
security_fixes:
  - >-
    packages - signature, hash and description of a package now come from one private copy, so that a file which is
    exchanged meanwhile cannot pass as signed. The copy of installation media on a server must have the Setup.exe whose
    signature was checked.
  - packages - a signature with SHA-1 or MD5 no longer proves a package of Exchange 2013 or later.
  - change record - a link or a pipe in its folder no longer makes a run wait forever.
bugfixes:
  - >-
    packages - Microsoft's SHA-1 signatures on packages for Exchange 2003 and earlier are accepted. Such a package
    without a signature needs its SHA-256 in a catalogue file, and no longer makes the folder unreadable.
  - >-
    Files that are too large, nested too deeply or damaged are refused with a message, instead of filling the memory or
    raising an exception. ``docs/security.md`` lists the limits.
  - A setup log with many different warnings is parsed quickly.
