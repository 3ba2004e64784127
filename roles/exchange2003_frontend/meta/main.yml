---
galaxy_info:
  author: the mailops.exchange contributors
  description: Update Exchange 2003 front-ends, load-balanced ones all at the same time
  license: GPL-3.0-or-later
  min_ansible_version: "2.22.1"
  platforms:
    - name: Windows
      versions:
        - all
dependencies: []
