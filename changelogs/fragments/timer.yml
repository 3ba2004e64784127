---
minor_changes:
  - >-
    The new playbook ``timer`` sets up unattended updates. It writes the vault, the settings and the systemd units, sends a test
    mail, and prints the one command that needs root. Units that were copied from the manual of 1.2.0 or 1.3.0 go on working.
