---
bugfixes:
  - >-
    A file of the run that a virus scanner holds for some seconds no longer stops the run, or prolongs an outage. The write,
    rename or deletion is repeated for 15 seconds, over WinRM and SMB.
  - >-
    A policy that forbids ``reg.exe`` is named as the cause, instead of a missing registry key.
