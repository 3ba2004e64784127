---
galaxy_info:
  author: the mailops.exchange contributors
  description: Check step by step whether the collection can manage a server
  license: GPL-3.0-or-later
  min_ansible_version: "2.22.1"
  platforms:
    - name: Windows
      versions:
        - all
dependencies: []
