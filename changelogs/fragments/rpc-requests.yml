---
minor_changes:
  - lab - a server up to Windows Server 2003 refuses NTLMv2 over SMB if its ``clock_skew`` is beyond what Windows tolerates.
bugfixes:
  - rpc - a request for a restart has the form that Windows expects, which would have refused the earlier one with error 87.
  - rpc - a long folder is listed as other clients do it, because Windows 2000 can otherwise leave out names.
  - rpc - the members of Administrators are read even if there are 115 or more.
  - rpc - an alias as the address, and a logon that fails beside a very wrong clock, are explained with their remedy.
