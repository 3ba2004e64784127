---
galaxy_info:
  author: the mailops.exchange contributors
  description: Take a server out of its load balancer pool, and put it back
  license: GPL-3.0-or-later
  min_ansible_version: "2.22.1"
  platforms:
    - name: Windows
      versions:
        - all
dependencies: []
