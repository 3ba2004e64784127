minor_changes:
  - lab - an estate can give its operator ``habits``, take away his CD (``has_cd``), and switch off the events of installers (``setup.events``).
  - lab - the operator can run a cumulative update, and the fault ``on clock`` corrects a server's clock during Setup.
