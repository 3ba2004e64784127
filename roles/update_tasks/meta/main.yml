---
galaxy_info:
  author: the mailops.exchange contributors
  description: Run the updates that are task files, such as Windows updates
  license: GPL-3.0-or-later
  min_ansible_version: "2.22.1"
  platforms:
    - name: Windows
      versions:
        - all
dependencies: []
