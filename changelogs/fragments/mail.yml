major_changes:
  - apply - mail flow is tested without any setting. Each server gets a message through its Pickup folder and one by SMTP, before the
    first change and after its update. If a way then proves less, no later wave begins.
breaking_changes:
  - apply - every run that changes a server dials port 25, writes a message into the Pickup folder, and runs ``Get-Mailbox``. Set
    ``mailops_exchange_mail_port`` to ``0`` to dial nothing, or ``mailops_exchange_mail_test`` to ``none`` to turn the test off.
    Removing the address no longer does that.
  - apply - an address in ``mailops_exchange_mail_test`` that a server rejects or bounces refuses the run, and ``ready`` fails for a
    rejected one. Correct the address, or remove it. A valid one gets two messages for each server.
  - The script for ``mailops_exchange_cmdlets=local`` also runs ``Get-Mailbox``, so it has another SHA-256. If AppLocker or Windows
    Defender Application Control allows it by hash, add the new one from ``docs/security.md``.
  - server_check - the option ``refusing_mail``, which only the collection's roles needed, is gone. Delete it from your own task.
minor_changes:
  - mail_test - ``recipient`` is optional. ``state=baseline`` and ``before`` compare mail flow before and after an update.
  - directory_info - returns the System Attendant's address and the Pickup folder of Exchange 2000 and 2003.
bugfixes:
  - lab - virtual servers always have loopback addresses, and a replay dials no address or name of its capture. A mail test
    against the lab could reach a real machine at an address such as 10.1.0.12.
  - apply - a DAG member that moves no mail no longer passes because port 25 has handed the test message to its partner.
  - apply - a rerun no longer warns that a server which is still in its update would not accept mail.
  - mail_test - the lines of the test message end with CRLF, so a connector that rejects bare line feeds accepts it.
