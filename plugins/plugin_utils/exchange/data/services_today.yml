---
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

# Start types of the services of Exchange 2013 and later, and of the services of Windows that its installers disable, on an
# unchanged server [V, Microsoft's overview of services; exported objects of Exchange 2019]. Names are the same in all languages.
# Services that a server does not have are ignored.
usual:
  auto:
    - MSExchangeADTopology
    - MSExchangeAntispamUpdate
    - MSComplianceAudit
    - MSExchangeCompliance
    - MSExchangeDagMgmt
    - MSExchangeDelivery
    - MSExchangeDiagnostics
    - MSExchangeEdgeCredential
    - MSExchangeEdgeSync
    - MSExchangeFastSearch
    - MSExchangeFrontEndTransport
    - MSExchangeHM
    - MSExchangeHMRecovery
    - MSExchangeIS
    - MSExchangeMailboxAssistants
    - MSExchangeMailboxReplication
    - MSExchangeMitigation
    - MSExchangeRepl
    - MSExchangeRPC
    - MSExchangeServiceHost
    - MSExchangeSubmission
    - MSExchangeThrottling
    - MSExchangeTransport
    - MSExchangeTransportLogSearch
    - MSExchangeUM
    - MSExchangeUMCR
    - ADAM_MSExchange
    - HostControllerService
    - SearchExchangeTracing
    - FMS
    - IISADMIN
    - W3SVC
    - Winmgmt
    - MpsSvc
    - RemoteRegistry
    - HealthService
  manual: [MSExchangePop3, MSExchangePOP3BE, MSExchangeImap4, MSExchangeIMAP4BE, wsbexchange, pla]
# Manual services that are running nevertheless.
running: [pla]
# If only these are disabled, an earlier update has left them so without being noticed, because Exchange works without them [V,
# reports on CSS-Exchange].
unnoticed: [pla]
# No administrator disables these on purpose. If one of them is disabled, an update has failed [V, Microsoft's page on failed
# updates]. Others may have been off for years (telephone calls, EdgeSync, search, monitoring, and Front End Transport on a
# server that is to accept no mail).
never_disabled:
  - MSExchangeADTopology
  - MSExchangeDelivery
  - MSExchangeIS
  - MSExchangeRepl
  - MSExchangeRPC
  - MSExchangeServiceHost
  - MSExchangeSubmission
  - MSExchangeTransport
  - ADAM_MSExchange
  - W3SVC
# A site may disable these if it does not need them [V, the column "Required or optional" of Microsoft's overview of services].
# MSExchangeTransportLogSearch is optional there, too, but the mail test searches the tracking logs through it.
optional:
  - MSExchangeAntispamUpdate
  - MSExchangeEdgeSync
  - MSExchangeImap4
  - MSExchangeIMAP4BE
  - MSExchangePop3
  - MSExchangePOP3BE
  - MSExchangeUM
  - MSExchangeUMCR
  - wsbexchange
