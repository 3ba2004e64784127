---
minor_changes:
  - manual - the reference lists the choices of every setting, has an example for the keys of a catalogue file, and
    separates what fails a preflight check from what only warns.
  - manual - the files that install the prerequisites of a cumulative update are in ``examples/cu-prerequisites``.
bugfixes:
  - manual - ``stated`` takes the ten checks that can be confirmed, not any check. ``mailops_exchange_failover_test`` takes
    ``all``, ``one`` or ``none``, not a number.
