security_fixes:
  - Earlier releases advised blocking and deleting the mitigation M2.1.0. It is now the only protection against CVE-2026-145693.
    If you have blocked it, remove M2.1.0, and no other entry, from ``MitigationsBlocked`` with ``Set-ExchangeServer``.
    ``docs/upgrading.md`` has the commands.
  - The preflight check ``security_fixes`` fails if Subscription Edition CU1 would take away the fixes of November or December 2026.
  - No run advises the registry value ``EpmapSavedContextCap`` any more, which weakens a protection of RPC.
breaking_changes:
  - An upgrade of Exchange 2019 or Subscription Edition RTM to CU1 or later needs the answer ``product_key`` under ``choices``.
minor_changes:
  - The secret setting ``mailops_exchange_product_key`` gives Setup of Subscription Edition CU1 its new product key. In AWX, it is
    ``awx_setup_product_key``. A follow-up task names a server that has become a trial edition.
  - Follow-up tasks name blocked mitigations, and those that a cumulative update may erase. ``organization_info`` returns
    ``blocked_mitigations``.
bugfixes:
  - Subscription Edition CU1 has its real build, 15.2.2956.4, so a run from a share also installs its security update. The catalogue
    has its Active Directory versions, and the KB articles of CU1 and of December 2026.
  - The preflight check ``prerequisites`` asks for Visual C++ v14 before CU1, and no longer for the runtimes of 2012 and 2013.
