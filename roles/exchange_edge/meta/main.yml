---
galaxy_info:
  author: the mailops.exchange contributors
  description: Update an Edge Transport server of Exchange 2013 or later
  license: GPL-3.0-or-later
  min_ansible_version: "2.22.1"
  platforms:
    - name: Windows
      versions:
        - all
dependencies: []
