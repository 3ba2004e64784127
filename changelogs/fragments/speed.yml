minor_changes:
  - playbooks - a command compiles each of the collection's templates only once. That makes up for most of the processor time of
    the new health checks.
