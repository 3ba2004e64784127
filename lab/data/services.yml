# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Services of Windows up to Server 2003 (windows_today.yml has those of today), and of Exchange up to 2003.
# start: auto, manual, disabled; own: it has a process of its own with that image; seconds: [start, stop].
# pausable: it can be paused. after: services that must run first (SCM starts them). Windows' own: a usual choice [R].
# Exchange's: documented short names and dependencies (TechNet bb124644, bb124673) [V for the less usual ones, R for
# the rest]; on cluster nodes IS, SA, MTA, Routing and Search start manually, MSExchangeMGMT automatically
# (TechNet bb123629) [V]; IMAP4 and POP3 are disabled by default in 2003 [R].
windows:
  - {name: Eventlog, display: Event Log, image: services.exe}
  - {name: RpcSs, display: Remote Procedure Call (RPC), image: svchost.exe}
  - {name: PlugPlay, display: Plug and Play, image: services.exe}
  - {name: SamSs, display: Security Accounts Manager, image: lsass.exe}
  - {name: LanmanServer, display: Server, image: svchost.exe}
  - {name: LanmanWorkstation, display: Workstation, image: svchost.exe}
  - {name: Netlogon, display: Net Logon, image: lsass.exe, after: [LanmanWorkstation]}
  - {name: W32Time, display: Windows Time, image: svchost.exe}
  - {name: RemoteRegistry, display: Remote Registry, image: svchost.exe, after: [RpcSs]}
  - {name: Spooler, display: Print Spooler, image: spoolsv.exe, own: true, after: [RpcSs]}
  - {name: MSDTC, display: Distributed Transaction Coordinator, image: msdtc.exe, own: true, after: [RpcSs, SamSs]}
  - {name: IISADMIN, display: IIS Admin Service, image: inetinfo.exe, own: true, after: [RpcSs, SamSs]}
  - {name: SMTPSVC, display: Simple Mail Transfer Protocol (SMTP), image: inetinfo.exe, after: [IISADMIN]}
  - {name: NntpSvc, display: Network News Transfer Protocol (NNTP), image: inetinfo.exe, start: disabled, after: [IISADMIN]}
windows_since_2000:
  - {name: winmgmt, display: Windows Management Instrumentation, image: svchost.exe, after: [RpcSs, Eventlog]}
  - {name: Schedule, display: Task Scheduler, image: svchost.exe, after: [RpcSs]}
  - {name: MSIServer, display: Windows Installer, image: msiexec.exe, own: true, start: manual, after: [RpcSs]}
  - {name: TermService, display: Terminal Services, image: svchost.exe, after: [RpcSs]}
  - {name: W3SVC, display: World Wide Web Publishing Service, image: svchost.exe, after: [IISADMIN, RpcSs]}
# The schedule service of NT 4.0 (for the command "at") is started by hand unless somebody has changed that [R].
windows_nt4:
  - {name: Schedule, display: Schedule, image: atsvc.exe, own: true, start: manual, after: [RpcSs]}
winrm:
  - {name: WinRM, display: Windows Remote Management (WS-Management), image: svchost.exe, after: [RpcSs]}
cluster:
  - {name: ClusSvc, display: Cluster Service, image: clussvc.exe, own: true, after: [RpcSs, Netlogon]}
exchange:
  "5.5":
    - {name: MSExchangeSA, display: Microsoft Exchange System Attendant, image: mad.exe, own: true, after: [Eventlog, RpcSs],
       seconds: [5, 4]}
    - {name: MSExchangeDS, display: Microsoft Exchange Directory, image: dsamain.exe, own: true, after: [MSExchangeSA],
       seconds: [20, 60]}
    - {name: MSExchangeIS, display: Microsoft Exchange Information Store, image: store.exe, own: true, after: [MSExchangeDS],
       seconds: [20, 20]}
    - {name: MSExchangeMTA, display: Microsoft Exchange Message Transfer Agent, image: emsmta.exe, own: true,
       after: [MSExchangeDS], seconds: [5, 5]}
  "2000": &modern
    - {name: MSExchangeSA, display: Microsoft Exchange System Attendant, image: mad.exe, own: true,
       after: [RpcSs, Eventlog, LanmanServer, LanmanWorkstation], seconds: [12, 6]}
    - {name: MSExchangeIS, display: Microsoft Exchange Information Store, image: store.exe, own: true,
       after: [MSExchangeSA], seconds: [18, 15]}
    - {name: MSExchangeMTA, display: Microsoft Exchange MTA Stacks, image: emsmta.exe, own: true, after: [MSExchangeSA],
       seconds: [5, 4]}
    - {name: RESvc, display: Microsoft Exchange Routing Engine, image: inetinfo.exe, after: [IISADMIN], seconds: [3, 2]}
    - {name: MSSEARCH, display: Microsoft Search, image: mssearch.exe, own: true, after: [RpcSs], seconds: [4, 3]}
    - {name: POP3Svc, display: Microsoft Exchange POP3, image: inetinfo.exe, start: disabled, after: [IISADMIN]}
    - {name: IMAP4Svc, display: Microsoft Exchange IMAP4, image: inetinfo.exe, start: disabled, after: [IISADMIN]}
    - {name: MSExchangeES, display: Microsoft Exchange Event, image: events.exe, own: true, start: disabled,
       after: [MSExchangeIS]}
    - {name: MSExchangeSRS, display: Microsoft Exchange Site Replication Service, image: srsmain.exe, own: true,
       start: disabled, after: [MSExchangeSA]}
  "2003": *modern
# of a domain controller [R]; the directory itself runs in lsass.exe
controller:
  - {name: kdc, display: Kerberos Key Distribution Center, image: lsass.exe, after: [RpcSs]}
  - {name: NtFrs, display: File Replication Service, image: ntfrs.exe, own: true, after: [RpcSs, Eventlog]}
  - {name: DNS, display: DNS Server, image: dns.exe, own: true, after: [RpcSs]}
exchange_2003_only:
  - {name: MSExchangeMGMT, display: Microsoft Exchange Management, image: exmgmt.exe, own: true, after: [RpcSs, winmgmt],
     seconds: [3, 2]}
# Of Exchange 2000 Conferencing Server: the components are documented (Conference Management Service, T.120 MCU) [V]; the
# first short name: [V, Daugherty's book on Exchange 2000]; the other, and the images: [U].
conferencing:
  - {name: MSExchangeCONF, display: Microsoft Exchange Conferencing Management, image: confmgmt.exe, own: true,
     after: [MSExchangeIS, W3SVC], seconds: [4, 3]}
  - {name: MSExConfMCU, display: Microsoft Exchange T.120 MCU, image: t120mcu.exe, own: true, after: [MSExchangeCONF],
     seconds: [3, 2]}
# Services of components that not every server has: an estate names them under `services`. Short names: [V, Q290226,
# Q244586, Q140184] for KMS, MCA and IMC, the others, images and dependencies: [R].
optional:
  "5.5":
    - {name: MSExchangeIMC, display: Microsoft Exchange Internet Mail Service, image: msexcimc.exe, own: true,
       after: [MSExchangeIS, MSExchangeMTA], seconds: [4, 4]}
    - {name: MSExchangeES, display: Microsoft Exchange Event Service, image: events.exe, own: true, after: [MSExchangeIS]}
    - {name: MSExchangeKMS, display: Microsoft Exchange Key Management Server, image: kmserver.exe, own: true,
       after: [MSExchangeDS], seconds: [4, 3]}
    - {name: MSExchangePCMTA, display: Microsoft Exchange MS Mail Connector, image: mt.exe, own: true,
       after: [MSExchangeIS]}
# Services that the Cluster service starts and stops on its nodes, and those that are manual there.
cluster_managed: [MSExchangeSA, MSExchangeIS, MSExchangeMTA, RESvc, MSSEARCH, MSDTC]
# Those of a 5.5 cluster: Generic Service resources [V, Q290651 and a book on clusters].
cluster_managed_55: [MSExchangeSA, MSExchangeDS, MSExchangeIS, MSExchangeMTA, MSExchangeIMC, MSExchangeMCA]
# The order in which Exchange's setup stops the services of a server that is not clustered.
stopped_by_setup: [MSExConfMCU, MSExchangeCONF, MSExchangeES, MSExchangeMTA, MSExchangeIS, MSExchangeDS, MSExchangeMGMT,
                   RESvc, MSExchangeSA, W3SVC]
# Processes of every host that belong to no service of its own.
processes: [System Idle Process, System, smss.exe, csrss.exe, winlogon.exe, services.exe, lsass.exe, svchost.exe,
            svchost.exe, svchost.exe, explorer.exe]
# Seconds of a restart: closing = from the order until nothing answers; off = the firmware; loading = Windows until it
# answers; settling = afterwards until the services with automatic start are begun.
restart: {closing: 3, down: 15, "off": 35, loading: 50, settling: 4}
