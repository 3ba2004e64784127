---
minor_changes:
  - >-
    The record of a rerun covers the whole change, with or without an approved digest: all updates, the first builds, every
    outage, and each run with its end and its steps. In ``record.json``, ``earlier_runs`` has the record of each earlier run.
  - >-
    AWX - the approval request says for what and when a person is needed. It and the plan job warn if no hook calls that person.
bugfixes:
  - >-
    The change record no longer says "never", "unchanged" or "all" for what no run has observed, and names the part that it
    lacks if an earlier record is gone (``not_known``, ``missing_before``). ``in_service`` is null for a server that does not respond.
  - The plan lists an installation as a manual step only if an operator starts that very update.
  - AWX - the answer to a survey is no longer recorded as confirmed on the command line.
  - AWX - ``verify`` says that a package on a share needs an entry in a catalogue file.
  - preflight - with nothing to install, it no longer names the release notes of other versions of Exchange.
