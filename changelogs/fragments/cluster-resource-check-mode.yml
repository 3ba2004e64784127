---
bugfixes:
  - cluster_resource - check mode predicts ``partially_online``, as the real run returns it, for a group with resources that stay offline.
