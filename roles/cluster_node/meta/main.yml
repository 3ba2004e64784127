---
galaxy_info:
  author: the mailops.exchange contributors
  description: Update a cluster node after its virtual servers have moved off
  license: GPL-3.0-or-later
  min_ansible_version: "2.22.1"
  platforms:
    - name: Windows
      versions:
        - all
dependencies: []
