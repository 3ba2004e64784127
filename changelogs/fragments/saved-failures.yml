---
bugfixes:
  - apply - an interrupted server with Exchange 2003 or earlier returns to service without its update while another server's failed health check holds it.
    If its own Setup has left it without mail, that Setup is repeated.
  - apply - up to Exchange 2003, an optional service that you set to Manual or Disabled after a failed run stays so, and keeps no front-end out of its pool.
  - apply - the connectors for Lotus Notes, GroupWise and cc:Mail run again if they ran before the update.
  - apply - a mounted store that is set not to mount at start-up gets a warning, and fails the check ``databases`` if it stays dismounted.
  - apply - a rerun no longer leaves a virtual server on a node from which you have moved it because its stores fail there.
  - apply - a store that does not mount after a repeated Setup holds the other servers, as after the first attempt.
  - verify - a store that Active Directory no longer lists is no failure. A back-end whose mailbox stores have all failed is reported with NO MAIL.
minor_changes:
  - directory_info - each database also has ``storage_group``, ``public``, ``recovery`` and ``mount_at_startup``.
