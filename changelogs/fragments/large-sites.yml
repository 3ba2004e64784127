---
minor_changes:
  - apply - a member of a large DAG enters maintenance mode sooner, because it reads only the settings that concern its databases.
  - apply - a server's update takes less processor time on the control node, and no longer reads the facts of all other servers.
    The output of Exchange's cmdlets is decoded faster.
