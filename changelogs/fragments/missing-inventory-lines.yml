minor_changes:
  - Exchange 2013 and later - the plan warns if ``mailops_exchange_rotation`` is set without any pool, and says if sites are updated at once
    although none is marked as internet-facing.
