---
bugfixes:
  - cluster_resource - if the group's name is written in another case than in the cluster, check mode lists its resources, and those
    that were offline before the run stay offline.
