---
galaxy_info:
  author: the mailops.exchange contributors
  description: Run the read-only preflight checks for an update (backups, packages, clusters, accounts, clocks)
  license: GPL-3.0-or-later
  min_ansible_version: "2.22.1"
  platforms:
    - name: Windows
      versions:
        - all
dependencies: []
