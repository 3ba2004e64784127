---
minor_changes:
  - >-
    preflight, rolling_plan, patch_report, estate_file, setup_trial - facts that a playbook passes in a wrong form,
    such as a text instead of a list, are refused with the name of the key.
