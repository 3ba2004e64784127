bugfixes:
  - >-
    windows-updates - a server's update stops after 100 failed calls of Windows Update, also if others succeed between them. Ansible
    could otherwise reach its limit of nested includes, and end without the rescue.
