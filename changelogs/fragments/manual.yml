---
minor_changes:
  - The manual is shorter, and uses the terms of Exchange, such as DAG, maintenance mode, switchover and failback. The first guide installs the
    newest security update.
