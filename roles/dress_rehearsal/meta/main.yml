---
galaxy_info:
  author: the mailops.exchange contributors
  description: Rehearse an update on a model of your own servers
  license: GPL-3.0-or-later
  min_ansible_version: "2.22.1"
  platforms:
    - name: Windows
      versions:
        - all
dependencies: []
