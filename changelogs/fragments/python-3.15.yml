minor_changes:
  - Python 3.15 is supported, with ansible-core 2.22. ``make install`` takes it only if the control node has no Python 3.11 to 3.14, or if ``PYTHON`` names it.
