---
galaxy_info:
  author: the mailops.exchange contributors
  description: Put an Exchange server into maintenance mode, restart it, and return it to service
  license: GPL-3.0-or-later
  min_ansible_version: "2.22.1"
  platforms:
    - name: Windows
      versions:
        - all
dependencies: []
