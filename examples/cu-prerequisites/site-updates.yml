---
# The catalogue entry of docs/cu-prerequisites.md.
cu-prerequisites:
  title: Prerequisites of the cumulative update
  check: prerequisites_check.yml
  tasks: prerequisites_install.yml
  minutes: 30
