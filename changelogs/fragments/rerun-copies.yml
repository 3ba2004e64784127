---
bugfixes:
  - apply - a rerun returns an interrupted server before it copies packages to others, and does not announce "No user impact".
