minor_changes:
  - plan, apply - the new setting ``mailops_exchange_ticket`` puts your change ticket into the plan, the change record and
    the timer's mail. AWX's surveys ask for it after you run the playbook ``awx`` again.
  - plan - the pages show each server's build before and after the update.
  - change_record - the page shows the approved plan and the maintenance window of each run, and says if a run overrode the
    inventory's window.
  - apply - a prompt ends with the commands for a success and for a failure, and you can give both on the control node, too.
  - apply - the screen is shorter. A prompt for a further server shows only what differs and its warnings, a restart that is
    not needed has no line, and a wait is reported every ten minutes.
bugfixes:
  - apply - after Ctrl-C, the last lines name the prompt that was open and say whether mail is available. A step that had not
    begun no longer causes "downtime unknown".
