bugfixes:
  - mailops_exchange_members_at_once - two runs could choose different members to update together, if databases were away from their
    preferred members. The digest of an approved plan then did not match.
