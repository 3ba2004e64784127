bugfixes:
  - >-
    apply - a Setup that somebody starts between the plan and the server's update needs the same proof as any other. Without
    its success event, the run asks the operator up to Exchange 2003, and repeats a security update. It used to end ``done``.
