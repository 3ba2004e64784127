bugfixes:
  - locks - servers that the inventory has by IP address or alias are told apart by their computer names. ``maintenance=left`` for one
    server no longer releases the lock of another, a run with ``--limit`` locks the excluded members, and printed cmdlets name the computer.
