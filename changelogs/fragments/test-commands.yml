---
minor_changes:
  - The tests have four commands, ``make test``, ``make ci``, ``make release-check`` and ``make explore``. The earlier targets
    still work, but ``make help`` no longer lists them.
