minor_changes:
  - playbooks - a command compiles each of the collection's templates once, instead of in each task. That saves about a fifth of the
    processor time on the control node.
