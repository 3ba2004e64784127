breaking_changes:
  - make install - it refuses while a playbook of the installation is running, because that run would mix two releases. Run it again
    afterwards. If the collection is installed but its folder cannot be found, it stops; name the folder with ``FOLDER=...``.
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
  - make install - an upgrade finds the existing folder, and replaces environment and collection only when the new ones work.
  - make install - it uses pip instead of uv, so a package index, proxy or CA in ``pip.conf`` applies.
  - settings - if a comma has split a text in braces, such as that of a confirmation, the message says to put it in quotes.
