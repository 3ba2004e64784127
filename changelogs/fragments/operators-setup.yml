---
bugfixes:
  - >-
    update_install - an operator may restart the server before Setup or answer Yes after it. The run waits for the server, and only
    a restart after Setup replaces its own.
  - update_install - an operator's good second try counts, if the run has seen the first one end without the update.
  - >-
    update_install - an operator's repeated Setup, and his security update, succeed only with the installer's event, or when somebody
    deletes the file that the prompt names. A half-installed security update keeps its server in maintenance mode, as after a job.
  - >-
    update_install - a failed hotfix for Exchange 2003 or earlier is installed again even if the registry shows it, unless
    somebody deletes the file that the failure names.
  - >-
    apply - a server that got its update after the plan, without a call, is restarted, and a follow-up task names the log of that
    Setup.
  - apply - a follow-up task names a server that already has its update but awaits a restart, as after a Setup between two runs.
  - update_install - an operator can repeat a cumulative update that has broken off.
  - update_install - the group of Exchange 5.5 returns to its updated node if a restart after Setup has failed it over.
  - apply - an unanswered call no longer switches off the backup check, and an old report of a failure no longer stops a later run.
  - apply - a correction of a server's clock no longer counts as a restart, which could skip a restart or fail a good Setup.
  - >-
    update_install - the prompt names no path of the control node, says if the package is not on the server, and says not to begin
    after its deadline. The task warns of the missing package, and a timeout says if a Setup has run without a result.
  - update_install - a package whose size has changed is checked for an operator, too.
