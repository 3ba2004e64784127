minor_changes:
  - ready - a new playbook that runs the preflight checks, makes the plan, and lists what is still to download or to confirm. Its
    exit code is 0 only if everything is ready for the maintenance window.
  - confirm - a new playbook that stores that you have read the release notes of a KB number, for all later runs. It adds to
    ``mailops_exchange_statements``.
bugfixes:
  - preflight - its last lines name a security update that Windows Update offers, and that is not in the package folder. This is a
    warning, so the exit code stays the same.
  - plan - it no longer says "Preflight checks NOT RUN" after they have passed, if the servers need only some of the specified updates.
  - plan - it no longer calls an update "left out" that it installs from its package.
