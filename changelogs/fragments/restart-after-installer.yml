---
bugfixes:
  - update_install - a restart by the installer no longer fails the task if it begins while the scheduled task is being deleted.
