---
galaxy_info:
  author: the mailops.exchange contributors
  description: Update one node of an Exchange 2000 cluster, and move virtual servers to it
  license: GPL-3.0-or-later
  min_ansible_version: "2.22.1"
  platforms:
    - name: Windows
      versions:
        - all
dependencies: []
