---
bugfixes:
  - >-
    apply - while an updated server still fails the health check ``web``, ``databases``, ``copies`` or ``components``, a rerun no longer
    begins the same update on a further server, and ``ready`` fails (preflight check ``earlier_health``). Repair the server, or set
    that health check to ``continue``.
  - >-
    apply - a server whose health pages the update has broken stays out of its load balancer's pool, if another member is in it.
    Repair it and rerun, or run ``maintenance=left``.
