---
# `apply` in check mode, for environments without --check (an AWX workflow): the same plays and steps, with read-only
# sessions. `make rehearse` is the other rehearsal: the real run on a simulated estate.

- name: Run the update in check mode
  ansible.builtin.import_playbook: apply.yml
  vars:
    mailops_exchange_rehearsal: true
    # If an extra variable contradicts this, the check of the settings stops the run.
    exchange_roll_only_check: true
