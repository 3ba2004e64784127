---
breaking_changes:
  - >-
    terminal - ``-v`` lists all steps and checks without Ansible's raw task results. For those, use ``-vv``.
minor_changes:
  - >-
    Several messages now say what to do, and the terminal no longer shows the ids of the plan's rules beside a problem. The source
    of a known error is in plain words.
bugfixes:
  - >-
    server_check - after an interruption, a rerun knows the errors that a server logs at every start, and no longer makes
    follow-up tasks of them. The text of an event is not cut within a word.
