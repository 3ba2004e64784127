---
bugfixes:
  - apply - if a node of Exchange 5.5 dies during a hotfix, the run brings the group online on the other node after five
    minutes.
  - apply - if the group of Exchange 5.5 fails over just after a hotfix, the run starts the virus scanner before the group.
  - virtual_server - after a hotfix of Exchange 5.5, ``state=serving`` tries the other node if the store does not start on
    ``fallback_node``.
