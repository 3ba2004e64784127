---
galaxy_info:
  author: the mailops.exchange contributors
  description: Configures AWX or Automation Controller for Exchange updates
  license: GPL-3.0-or-later
  min_ansible_version: "2.22.1"
  platforms:
    - name: GenericLinux
      versions:
        - all
dependencies: []
