minor_changes:
  - plan, apply - the new setting ``mailops_exchange_ticket`` puts your change ticket into the plan, the change record and
    the timer's mail. AWX's surveys ask for it after you run the playbook ``awx`` again.
  - plan - the pages show each server's build before and after the update.
  - change_record - the page shows the approved plan and the maintenance window of each run, and says if a run overrode the
    inventory's window.
