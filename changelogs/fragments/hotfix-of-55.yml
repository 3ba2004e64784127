---
bugfixes:
  - apply - if a node of Exchange 5.5 is lost between the installations of a hotfix, the run brings the group online on the
    other node.
  - virtual_server - after a hotfix of Exchange 5.5, ``state=serving`` tries the other node if the store does not start on
    ``fallback_node``.
