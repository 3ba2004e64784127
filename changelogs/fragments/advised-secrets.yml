---
security_fixes:
  - last lines - the advised command repeats only ``-e @FILE``, ``ansible_user`` and the collection's variables without a password.
bugfixes:
  - change record - names such as ``ex-pass`` or ``Secretariat`` are no longer mistaken for secrets.
