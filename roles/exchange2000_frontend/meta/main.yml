---
galaxy_info:
  author: the mailops.exchange contributors
  description: Update Exchange 2000 front-ends, the members of a pool one after the other
  license: GPL-3.0-or-later
  min_ansible_version: "2.22.1"
  platforms:
    - name: Windows
      versions:
        - all
dependencies: []
