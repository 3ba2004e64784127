release_summary: >-
  A run is ``done`` only if the updated servers are healthy at its end. This release needs Python 3.15 and ansible-core 2.22.
  Read ``docs/upgrading.md`` first, above all if you have blocked the mitigation M2.1.0.
