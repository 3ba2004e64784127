# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Exchange 2013, 2016, 2019 and Subscription Edition, as far as Windows shows them.
# version: the first two parts of every build. newest: of the newest cumulative update without any security update;
#   updates: last part of the build of each cumulative update, by the third [V, the vendor's table of builds]. uninstall: key of the product below Uninstall [V, public installation scripts].
# root, and the keys below ExchangeServer\v15: [V] places; that MsiBuildMajor and its like are numbers: [R].
products:
  "2013": {title: Microsoft Exchange Server 2013, version: "15.0", newest: 15.0.1497.2, updates: {1497: 2},
           uninstall: "{4934D1EA-BE46-48B1-8847-F1AF20E892C1}"}
  "2016": {title: Microsoft Exchange Server 2016, version: "15.1", newest: 15.1.2507.6, updates: {2375: 7, 2507: 6},
           uninstall: &uninstall "{CD981244-E9B8-405A-9026-6AEB9DCEF1F1}"}
  "2019": {title: Microsoft Exchange Server 2019, version: "15.2", newest: 15.2.1748.10,
           updates: {1118: 7, 1258: 12, 1544: 4, 1748: 10}, uninstall: *uninstall}
  se: {title: Microsoft Exchange Server Subscription Edition, version: "15.2", newest: 15.2.2562.17,
       updates: {2562: 17, 2956: 4}, uninstall: *uninstall}
# What preparing the directory leaves there: rangeUpper of the schema's ms-Exch-Schema-Version-Pt, objectVersion of the
# organisation and of Microsoft Exchange System Objects, by the third part of the build [V, the vendor's document on
# preparing Active Directory; for 2019 CU14 and later its CSS-Exchange, Get-ExchangeBuildVersionInformation.ps1].
prepared:
  exchange2013-cu23: {build: 1497, numbers: [15312, 16133, 13237]}
  exchange2016-cu22: {build: 2375, numbers: [15334, 16222, 13242]}
  exchange2016-cu23: {build: 2507, numbers: [15334, 16223, 13243]}
  exchange2019-cu12: {build: 1118, numbers: [17003, 16760, 13243]}
  exchange2019-cu13: {build: 1258, numbers: [17003, 16761, 13243]}
  exchange2019-cu14: {build: 1544, numbers: [17003, 16762, 13243]}
  exchange2019-cu15: {build: 1748, numbers: [17003, 16763, 13243]}
  exchangese-rtm: {build: 2562, numbers: [17003, 16763, 13243]}
  exchangese-cu1: {build: 2956, numbers: [17003, 16764, 13243]}
# What its setup works through, in this order: a component of each, and how it calls the role [V, published setup logs].
setup_roles:
  languages: [Language Files, server]
  tools: [AdminTools Component, Exchange management tools]
  transport: [Bridgehead Role Setter, "Mailbox role: Transport service"]
  client_access: [Client Access Role Setter, "Mailbox role: Client Access service"]
  mailbox: [Mailbox Role Setter, "Mailbox role: Mailbox service"]
  front_end: [Frontend Transport Role Setter, "Mailbox role: Front End Transport service"]
edge_setup_roles:  # [R]
  languages: [Language Files, server]
  tools: [AdminTools Component, Exchange management tools]
  transport: [Gateway Role Setter, Edge Transport role]
tools_setup_roles:  # [R]
  languages: [Language Files, server]
  tools: [AdminTools Component, Exchange management tools]
root: C:\Program Files\Microsoft\Exchange Server\V15
# msExchCurrentServerRoles: bits for each role [V for 2, 4, 16, 32 and 64; R for 16384, and which of them a server has].
role_bits: {mailbox: 16439, client_access: 16385, edge: 64}
# Keys that setup makes for each role [V, names in public scripts; which role has which: R].
roles:
  mailbox: [AdminTools, HubTransportRole, CafeRole, ClientAccessRole, FrontendTransportRole, MailboxRole]
  client_access: [AdminTools, CafeRole, FrontendTransportRole]
  edge: [AdminTools, EdgeTransportRole]
  tools: [AdminTools]
# Programs below Bin that carry the build [R: which role has which].
programs: {mailbox: &programs [ExSetup.exe, EdgeTransport.exe], client_access: *programs, edge: *programs,
           tools: [ExSetup.exe]}
# Below Setup a computer with the management tools alone has no value Services, by which the vendor's scripts know it, and
# no key of an Edge Transport server [V, CSS-Exchange, Confirm-ExchangeShell.ps1]. What stands in the value: [R].
with_services_value: [mailbox, client_access]
# Services by role: names, start types and dependencies of a Mailbox server [V, the vendor's overview of services, exported
# services of two servers]; images, seconds [start, stop], and the rest of the other roles: [R]. not_in: products without
# that service. workers: programs that it starts [V for their names, the vendor's page on antivirus; R for the rest].
services:
  mailbox:
    - {name: MSExchangeADTopology, display: Microsoft Exchange Active Directory Topology,
       after: [Netlogon, NetTcpPortSharing], seconds: [8, 3]}
    - {name: MSExchangeAntispamUpdate, display: Microsoft Exchange Anti-spam Update}
    - {name: MSComplianceAudit, display: Microsoft Exchange Compliance Audit, not_in: ["2013"]}
    - {name: MSExchangeCompliance, display: Microsoft Exchange Compliance Service, not_in: ["2013"]}
    - {name: MSExchangeDagMgmt, display: Microsoft Exchange DAG Management,
       after: [MSExchangeADTopology, NetTcpPortSharing]}
    - {name: MSExchangeDelivery, display: Microsoft Exchange Mailbox Transport Delivery}
    - {name: MSExchangeDiagnostics, display: Microsoft Exchange Diagnostics, after: []}
    - {name: MSExchangeEdgeSync, display: Microsoft Exchange EdgeSync}
    - {name: HostControllerService, display: Microsoft Exchange Search Host Controller, after: [], seconds: [10, 5],
       workers: [noderunner.exe, noderunner.exe, noderunner.exe, noderunner.exe, ParserServer.exe]}
    - {name: SearchExchangeTracing, display: "Tracing Service for Search in Exchange ", after: []}
    - {name: FMS, display: Microsoft Filtering Management Service, after: [RpcSs],
       workers: [ScanningProcess.exe, ScanningProcess.exe, UpdateService.exe]}
    - {name: MSExchangeFastSearch, display: Microsoft Exchange Search, seconds: [6, 5]}
    - {name: MSExchangeFrontEndTransport, display: Microsoft Exchange Frontend Transport}
    - {name: MSExchangeHM, display: Microsoft Exchange Health Manager, after: &monitoring [EventLog, Winmgmt],
       workers: [MSExchangeHMWorker.exe]}
    - {name: MSExchangeHMRecovery, display: Microsoft Exchange Health Manager Recovery, after: *monitoring}
    - {name: MSExchangeIS, display: Microsoft Exchange Information Store, seconds: [20, 25],
       after: [MSExchangeADTopology, LanmanServer, LanmanWorkstation, EventLog, RpcSs]}
    - {name: MSExchangeMailboxAssistants, display: Microsoft Exchange Mailbox Assistants}
    - {name: MSExchangeMailboxReplication, display: Microsoft Exchange Mailbox Replication,
       after: [MSExchangeADTopology, NetTcpPortSharing]}
    - {name: MSExchangeMitigation, display: Microsoft Exchange Emergency Mitigation Service, not_in: ["2013"]}
    - {name: MSExchangeNotificationsBroker, display: Microsoft Exchange Notifications Broker, ends: 60,
       not_in: ["2013", "2019", se]}
    - {name: MSExchangeRepl, display: Microsoft Exchange Replication}
    - {name: MSExchangeRPC, display: Microsoft Exchange RPC Client Access}
    - {name: MSExchangeServiceHost, display: Microsoft Exchange Service Host}
    - {name: MSExchangeSubmission, display: Microsoft Exchange Mailbox Transport Submission}
    - {name: MSExchangeThrottling, display: Microsoft Exchange Throttling}
    - {name: MSExchangeTransport, display: Microsoft Exchange Transport, after: [FMS, MSExchangeADTopology],
       seconds: [12, 10], pausable: true}
    - {name: MSExchangeTransportLogSearch, display: Microsoft Exchange Transport Log Search}
    - {name: MSExchangeUM, display: Microsoft Exchange Unified Messaging, after: [KeyIso, MSExchangeADTopology],
       not_in: ["2019", se]}
    - {name: MSExchangeUMCR, display: Microsoft Exchange Unified Messaging Call Router,
       after: [KeyIso, MSExchangeADTopology], not_in: ["2019", se]}
    - {name: MSExchangePop3, display: Microsoft Exchange POP3, start: manual}
    - {name: MSExchangePOP3BE, display: Microsoft Exchange POP3 Backend, start: manual}
    - {name: MSExchangeImap4, display: Microsoft Exchange IMAP4, start: manual}
    - {name: MSExchangeIMAP4BE, display: Microsoft Exchange IMAP4 Backend, start: manual}
    - {name: wsbexchange, display: Microsoft Exchange Server Extension for Windows Server Backup, start: manual, after: []}
  client_access:
    - {name: MSExchangeADTopology, display: Microsoft Exchange Active Directory Topology,
       after: [Netlogon, NetTcpPortSharing], seconds: [8, 3]}
    - {name: MSExchangeDiagnostics, display: Microsoft Exchange Diagnostics}
    - {name: MSExchangeFrontEndTransport, display: Microsoft Exchange Frontend Transport}
    - {name: MSExchangeHM, display: Microsoft Exchange Health Manager, after: *monitoring}
    - {name: MSExchangeServiceHost, display: Microsoft Exchange Service Host}
    - {name: MSExchangeUMCR, display: Microsoft Exchange Unified Messaging Call Router}
    - {name: MSExchangePop3, display: Microsoft Exchange POP3, start: manual}
    - {name: MSExchangeImap4, display: Microsoft Exchange IMAP4, start: manual}
  edge:
    - {name: ADAM_MSExchange, display: Microsoft Exchange ADAM, after: []}
    - {name: MSExchangeEdgeCredential, display: Microsoft Exchange Credential Service, after: [ADAM_MSExchange]}
    - {name: MSExchangeTransport, display: Microsoft Exchange Transport, after: [ADAM_MSExchange], seconds: [12, 10],
       pausable: true}
    - {name: MSExchangeServiceHost, display: Microsoft Exchange Service Host, after: []}
    - {name: MSExchangeDiagnostics, display: Microsoft Exchange Diagnostics, after: []}
    - {name: MSExchangeHM, display: Microsoft Exchange Health Manager, after: *monitoring}
    - {name: MSExchangeHMRecovery, display: Microsoft Exchange Health Manager Recovery, after: *monitoring}
    - {name: MSExchangeAntispamUpdate, display: Microsoft Exchange Anti-spam Update, after: []}
    - {name: MSExchangeTransportLogSearch, display: Microsoft Exchange Transport Log Search, after: []}
  tools: []  # [I: all in the vendor's overview of services belong to a server's role]
# What the other services need, unless their row says otherwise.
usual_need: MSExchangeADTopology
