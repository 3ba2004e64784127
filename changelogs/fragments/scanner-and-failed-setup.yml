---
bugfixes:
  - Exchange 5.5, 2000 and 2003 - antivirus and backup agents start before a virtual server comes online on their node. A start that
    fails before the store runs is repeated afterwards. Approved digests stay valid.
  - Exchange 5.5, 2000 and 2003 - after a failed update, an agent that does not start no longer keeps a cluster node or its virtual
    server out of service.
  - Exchange 5.5, 2000 and 2003 - a service pack whose Setup has failed is unfinished, even if the registry shows it. A rerun repeats
    Setup, and ``verify`` fails until then. After a manual repair, delete the file that the message names.
minor_changes:
  - lab - add the fault ``component_fails``, services with ``needs_store``, and the referee's rule that a scanner starts before the mail.
