---
galaxy_info:
  author: the mailops.exchange contributors
  description: The tasks that all Exchange updates share (facts, plan, preparation, locks, verification)
  license: GPL-3.0-or-later
  min_ansible_version: "2.22.1"
  platforms:
    - name: Windows
      versions:
        - all
dependencies: []
