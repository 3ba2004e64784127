---
minor_changes:
  - make install - also installs pywinrm, so that your own tasks work with Ansible's connection ``winrm`` and NTLM.
  - modules - each page begins with what the module does, and with its shortest example. Special cases are at their option, or in the notes.
bugfixes:
  - apply - with Ansible's default callback and redirected output, the prompt for an operator appears at once.
  - apply - a run whose output goes to a closed pipe or a full disk stops as after SIGTERM. It used to hang, also while mail was offline.
  - apply - a whole display name counts in ``mailops_exchange_keep_services`` and ``mailops_exchange_interfering_services``. A
    plan that gains a step needs a new approval.
  - apply - GroupShield (``AVExch32Service``) is a mail scanner, so it keeps running while the run waits for an operator.
  - catalogue files - a command line that is folded with ``>`` no longer fails at the installation. Its digest stays the same.
  - ready, verify - a skipped task no longer takes minutes with some hundred servers.
  - server_maintenance - ``servers`` with only an empty name is refused at once. ``state=left`` used to retry for 30 minutes.
security_fixes:
  - AWX - the manual told you to add answer files to Git. If you have pushed one that holds a password, change that password.
