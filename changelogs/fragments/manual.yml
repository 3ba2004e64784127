minor_changes:
  - >-
    manual - it says which monitoring and management agents a run stops, and has the exit codes of ``apply``. The timer, AWX and
    the installation have one page each.
  - examples - ``exchange2000-hotfix`` and ``exchange55-service-pack`` have the files of the guide's jobs for these versions.
