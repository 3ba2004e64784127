---
galaxy_info:
  author: the mailops.exchange contributors
  description: Update an Exchange 5.5 server that is not clustered
  license: GPL-3.0-or-later
  min_ansible_version: "2.22.1"
  platforms:
    - name: Windows
      versions:
        - all
dependencies: []
