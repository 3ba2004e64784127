---
galaxy_info:
  author: the mailops.exchange contributors
  description: Return a server to service outside of its update
  license: GPL-3.0-or-later
  min_ansible_version: "2.22.1"
  platforms:
    - name: Windows
      versions:
        - all
dependencies: []
