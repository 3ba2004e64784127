bugfixes:
  - change record - after Ctrl-C or a kill, the record has the step that was cut off, such as an installation. After a rerun,
    its page shows the preflight checks and the digest with which the change began.
  - change record - ``record.json`` and ``record.html`` are those of the update, also if another command has run in the same folder
    meanwhile.
  - change record - every page of a rehearsal says that the servers were simulated, also ``plan.md``, ``patches.html``, and the pages of
    ``make practice`` and ``make lab``. ``record.json`` and ``plan.json`` then have the key ``simulated``.
  - change record - the page and the last lines say "no outage seen" instead of "never offline" and "always available", because a run
    does not watch the servers between its steps.
minor_changes:
  - change record - ``record.json`` has the servers of each follow-up task in ``follow_ups``, beside the sentences in ``due``.
  - servers - the working folder ``C:\mailops`` of versions before 1.0.0 is still read. Its announced end is withdrawn.
breaking_changes:
  - change record - inventories that are run from one folder no longer share a record. The first one that writes a record keeps
    ``mailops-exchange-record``, and each other one gets a subfolder such as ``inventory-test``. If you have several, run ``plan``
    first with the inventory that should keep the existing records and approved plans. ``MAILOPS_EXCHANGE_RECORD_DIR`` works as before.
