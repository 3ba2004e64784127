minor_changes:
  - Exchange 5.5 - the plan says where the hook ``before_installation`` finds Exchange running, and names the task that stops it.
