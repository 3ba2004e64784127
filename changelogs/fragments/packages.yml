---
minor_changes:
  - The new playbook ``packages`` says which update each downloaded file is, and verifies its signature, without any server.
