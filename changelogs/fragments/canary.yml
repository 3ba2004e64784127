breaking_changes:
  - >-
    mailops_exchange_canary - it is true by default, so one server of each kind is updated and checked before the others.
    A bad hotfix used to reach all single servers up to Exchange 2003 at once. Several servers of a kind need one more wave,
    and every digest changes. Approve the plan again, or set ``mailops_exchange_canary: false``.
