---
breaking_changes:
  - >-
    SMB 1 must be signed. A member server of NT 4.0, Windows 2000, or Server 2003 before SP2 is refused before any change, also
    over WinRM or as a file server. Enable signing there (``EnableSecuritySignature``), or set ``mailops_exchange_signing`` to
    ``when_possible``. To finish an interrupted update, rerun with ``-e mailops_exchange_signing=when_possible``.
  - >-
    If one front-end of an Exchange 2003 pool fails, the updated ones now rejoin the pool. Set ``mailops_exchange_set_failure`` to
    ``hold`` to keep them out. If a front-end takes over ten minutes to restart, raise ``mailops_exchange_reach_timeout``.
  - >-
    With ``mailops.exchange.winrm`` and Exchange 2013 or later, a user ``name@REALM`` means Kerberos. To keep NTLM, as for IP
    addresses, set ``mailops_exchange_transport`` to ``ntlm``.
  - >-
    On Windows Server 2012 R2 and later, the password of a share no longer goes onto a command line if WMI cannot open the share.
    Put the package on the control node, or let the computer account read the share.
  - >-
    An answer file with a password is refused, because SMB 1 would send it unencrypted. Delete the value, or let an operator run
    Setup.
  - >-
    The preflight check ``quorum`` fails for a Majority Node Set of two nodes without a witness. Add a witness, or override the
    check.
  - >-
    A module in your own play does not take down an undrained DAG member whose copies cannot be read. Drain it, repair the
    cmdlets, or set ``mailops_exchange_copies_left`` to ``0``.
  - >-
    cluster_group - a running virtual server is not moved to a node with an older service pack. Update that node first, or use the
    new option ``force``.
  - >-
    update_install - a service pack is not begun on a back-end while Active Directory shows an older front-end. Update the
    front-ends first, or use the new option ``force``.
  - >-
    A site's copy of a topology's role is refused, where the original ran in its place without a word. Import the collection's
    role, and add tasks with ``mailops_exchange_step_tasks``.
bugfixes:
  - >-
    A front-end whose Setup is reported as failed after it has rejoined its pool leaves the pool again, if a confirmed member
    serves.
  - >-
    The service of a cluster resource is not stopped as an interfering one, which made its group fail over.
