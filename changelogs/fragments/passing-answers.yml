---
bugfixes:
  - host_restart - a restart that is scheduled for later is cancelled, and the server restarts at once. The change record says so.
  - winrm - a shell that cannot be opened, or has lost its profile, is replaced once.
  - winrm - a domain controller that shuts down no longer ends a run whose account has already logged on by Kerberos.
  - server_maintenance - components that are inactive only in Active Directory, as after a restored snapshot, are activated.
  - preflight - a store that does not answer and a failed witness are named, and your own backup software is advised first.
  - preflight - a full backup that is over 35 days older than the incremental ones on top of it gets a warning.
  - update_install - the log of a failed hotfix is quoted with the lines before its error code.
