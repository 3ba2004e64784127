---
minor_changes:
  - >-
    For contributors, ``make release-check`` checks one commit for a release, and plain ``pytest`` runs the unit tests.
    ``make nightly`` runs a seventh of each large table of tests, and ``make everything`` runs them whole.
