---
minor_changes:
  - mail_test - if a rule against spoofing blocks the test message, the next one has a sender outside the site's domains,
    and causes no bounce. A blocked message no longer counts against ``mailops_exchange_mail_test``.
  - mail_test - a second message is sent halfway through the wait, so that one deferred message does not stop a run.
  - plan - an Edge Transport server no longer shares a wave with the last Mailbox server of its site, which its mail test
    needs. Such plans get one more wave, and a new digest.
bugfixes:
  - mail_test - a DAG member no longer counts as tested if only a partner has carried the message. It is listed as
    untested, with the reason and the remedy. Such a way has the result ``bypassed`` in ``baseline``.
  - mail_test - the message goes to a database that is active on the tested server, and the server that holds it up is
    blamed (``cannot_deliver``).
  - mail_test - the Pickup folder is read from ``PickupDirectoryPath``.
  - mail_test - a front-end's message goes to a back-end of the inventory, and not to one that may be retired.
  - mail_test - servers without message tracking are no longer searched, and nothing is awaited if no log can show the
    message.
  - mail_test - a ``recipient`` with an umlaut is refused with a message, and not with a traceback.
