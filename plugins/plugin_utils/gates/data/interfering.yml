---
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

# Services and programs that prevent the installation of an update (KB 328839: antivirus, backup agents, SNMP, monitoring;
# Q178930 and Q243080 add SMS and UPS). Patterns are those of file names, and ignore case.
#
# kinds      why each kind interferes, in the words of the report
# services   `name`: pattern of the short name; `display`: pattern of the long name, for vendors whose short names
#            change from version to version; `control: false`: the service control manager cannot stop it;
#            `product`: the product, if the name does not show it; `advice`: the vendor's recommendation;
#            `mail: true`, only with `name`: it scans mail, so up to Exchange 2003 it runs while an operator is awaited,
#            and on an Edge Transport server throughout
# programs   `image`: pattern of the image name; `services`: services to which the process belongs, and with which it ends.
#            Without one of them, a user has started the process, and has to end it. `older: true`: it does not disturb
#            updates since Exchange 2013
# monitors   programs that interfere from any computer; `why` in the words of the report
# never      services that are never stopped, because the update, this collection or Windows need them
# defender   Microsoft Defender, by short and long names: it cannot be stopped, and does not have to be
# sureness   V = read in the source, I = follows from verified facts, R = general knowledge, U = unsure

kinds:
  antivirus: an antivirus program holds files that the update replaces
  detection: endpoint detection watches every file that the update replaces
  backup: a backup agent holds edbbcli.dll and the databases
  monitor: monitoring holds performance libraries, and may start Exchange services again in the midst of the update
  management: an agent may start other installations, or hold files that the update replaces
  power: the service of the power supply is among those that Microsoft stops before an update
  remote_control: a program for remote control has the name of a maker of antivirus programs
  console: a console is open, perhaps the Performance Monitor, Exchange System Manager or that of the connector, and holds files that the update replaces
  site: the operator has named it

services:
  # Self-protection: these ignore a stop until their own console has unlocked them. They come first, because the first
  # matching entry counts.
  - {name: SepMasterService, kind: antivirus, control: false, source: Symantec Endpoint Protection's short name, sureness: R}
  - {name: SmcService, kind: antivirus, control: false, source: Symantec Endpoint Protection's short name, sureness: R}
  # Modern antivirus and endpoint detection. Stopping them takes a token or a password of their console. Their vendors
  # recommend exclusions for Exchange instead, as does Microsoft [V, its page on antivirus for Exchange].
  - name: CSFalconService
    kind: detection
    control: false
    product: CrowdStrike Falcon
    advice: exclusions in the Falcon console (only a maintenance token unlocks it)
    source: CrowdStrike's manual of the sensor for Windows (uninstall protection); short name in public scripts
    sureness: V
  - name: Sentinel[AHS]*
    kind: detection
    control: false
    product: SentinelOne
    advice: exclusions in its console (only sentinelctl with a passphrase unlocks it)
    source: manuals for its administrators (sentinelctl unprotect); SentinelAgent in public scripts, other names from memory
    sureness: V
  # Its own settings decide whether it is protected, and Windows reports that.
  - name: ekrn
    kind: antivirus
    product: ESET
    advice: nothing, as it excludes Exchange's folders by itself (Automatic exclusions)
    source: "help.eset.com, ESET Mail Security: automatic exclusions; that it protects itself: general knowledge"
    sureness: V
  - name: CbDefense*
    kind: detection
    control: false
    product: Carbon Black
    advice: exclusions, or bypass mode during the update, in its console
    source: short name in public scripts; the rest is general knowledge
    sureness: R
  - name: cyserver
    kind: detection
    control: false
    product: Cortex XDR
    advice: exclusions in its console (only a password unlocks it)
    source: program name in public scripts; the rest is general knowledge
    sureness: R
  - name: CylanceSvc
    kind: antivirus
    control: false
    product: Cylance
    advice: exclusions in its console
    source: short name in public scripts; the rest is general knowledge
    sureness: R
  # Trellix, before McAfee: the services kept their short names, and protect themselves.
  - name: mfe*
    kind: antivirus
    control: false
    product: &trellix Trellix Endpoint Security
    advice: &trellix_advice exclusions in ePolicy Orchestrator (its policies decide who may stop it)
    source: program names in public lists of security products, such as mfetp; the rest is general knowledge
    sureness: R
  - name: ma[sc]*vc
    kind: management
    control: false
    product: *trellix
    advice: *trellix_advice
    source: "kcm.trellix.com KB65784: programs of the Trellix Agent (masvc, macmnsvc, macompatsvc), and its self-protection"
    sureness: V
  - name: ds_*
    kind: antivirus
    control: false
    product: &deep_security Trend Micro Deep Security
    advice: &deep_security_advice exclusions in Deep Security Manager (its self-protection refuses a stop)
    source: "docs.trendmicro.com, Agent self-protection; short names (ds_agent, ds_monitor, ds_notifier) in public scripts"
    sureness: V
  - name: Amsp
    kind: antivirus
    control: false
    product: *deep_security
    advice: *deep_security_advice
    source: as above
    sureness: V
  - {name: SNMP, kind: monitor, source: "KB 328839, Q178930, Q235978", sureness: V}
  - {name: SNMPTRAP, kind: monitor, source: "KB 328839; short name", sureness: R}
  - {name: SysmonLog, kind: monitor, source: "Q320097, Q246337 (performance logs); short name", sureness: R}
  - {name: UPS, kind: power, source: "Q178930, Q235978; short name", sureness: R}
  # Microsoft's own monitoring and management
  - {name: MOM, kind: monitor, source: "Microsoft Operations Manager agent, short name", sureness: R}
  - {name: OnePoint, kind: monitor, source: "Microsoft Operations Manager 2000 agent, short name", sureness: R}
  - {name: HealthService, kind: monitor, source: "System Center agent, short name", sureness: R}
  - {name: CcmExec, kind: management, source: "Q178930 (SMS); short name of the SMS 2003 agent", sureness: R}
  - {name: CLISVC, kind: management, source: "Q178930 (SMS); short name of the SMS 2.0 agent", sureness: R}
  # Antivirus
  - {name: "Norton AntiVirus*", kind: antivirus, source: vendor's short name, sureness: R}
  - {name: "Symantec AntiVirus*", kind: antivirus, source: vendor's short name, sureness: R}
  - {name: DefWatch, kind: antivirus, source: Symantec's short name, sureness: R}
  - {name: SavRoam, kind: antivirus, source: Symantec's short name, sureness: R}
  - {name: "SMSMSE*", kind: antivirus, mail: true, source: Symantec Mail Security's short name, sureness: R}
  - {name: AVExch32Service, kind: antivirus, mail: true, source: "Q271758 (GroupShield Exchange)", sureness: V}
  - {name: McShield, kind: antivirus, source: McAfee's short name, sureness: R}
  - {name: McTaskManager, kind: antivirus, source: McAfee's short name, sureness: R}
  - {name: McAfeeFramework, kind: antivirus, source: McAfee's short name, sureness: R}
  - {name: ntrtscan, kind: antivirus, source: Trend Micro's short name, sureness: R}
  - {name: tmlisten, kind: antivirus, source: Trend Micro's short name, sureness: R}
  - {name: "ScanMail*", kind: antivirus, mail: true, source: Trend Micro's short name, sureness: R}
  - {name: SAVService, kind: antivirus, source: Sophos' short name, sureness: R}
  - {name: InoRT, kind: antivirus, source: eTrust's short name, sureness: R}
  - {name: InoTask, kind: antivirus, source: eTrust's short name, sureness: R}
  - {name: AVP, kind: antivirus, source: Kaspersky's short name, sureness: R}
  - {name: "F-Secure*", kind: antivirus, source: F-Secure's short names, sureness: R}
  - {name: Antigen*, kind: antivirus, mail: true, source: Sybari Antigen's short names, sureness: R}
  - {name: "Trend*", kind: antivirus, source: vendor's name, sureness: R}
  - {display: "*AntiVirus*", kind: antivirus, source: the word is not translated, sureness: R}
  - {display: "*Anti-Virus*", kind: antivirus, source: the word is not translated, sureness: R}
  # It is stopped only because approved plans have its step. The plan says how to keep it running.
  - {display: "*Symantec*pcAnywhere*", kind: remote_control, source: "a published list of services (awhost32)", sureness: V}
  - {display: "*Symantec*", kind: antivirus, source: vendor's name, sureness: R}
  - {display: "*McAfee*", kind: antivirus, source: vendor's name, sureness: R}
  - {display: "*Trend Micro*", kind: antivirus, source: vendor's name, sureness: R}
  - {display: "*Sophos*", kind: antivirus, source: vendor's name, sureness: R}
  - {display: "*Kaspersky*", kind: antivirus, source: vendor's name, sureness: R}
  # Backup agents
  - {name: "BackupExec*", kind: backup, source: Veritas' short names, sureness: R}
  - {name: "NetBackup*", kind: backup, source: Veritas' short names, sureness: R}
  - {name: nsrexecd, kind: backup, source: Legato NetWorker's short name, sureness: R}
  - {name: OmniInet, kind: backup, source: HP OmniBack's short name, sureness: R}
  - {name: CASDiscoverySvc, kind: backup, source: ARCserve's short name, sureness: R}
  - {name: "CASUniversalAgent*", kind: backup, source: ARCserve's short name, sureness: R}
  # Modern ones: stopping them between two backups does no harm, and no backup begins during the update.
  - name: VeeamVssSupport
    kind: backup
    product: Veeam's helper in a virtual machine
    source: "helpcenter.veeam.com, persistent agent components; short name in public reports"
    sureness: V
  - {name: VeeamEndpointBackupSvc, kind: backup, product: Veeam Agent, source: short name, sureness: R}
  - name: GxCVD(*
    kind: backup
    product: Commvault
    source: Commvault's list of its services (base services); short name in public scripts, with the instance behind it
    sureness: V
  - name: CohesityAgent
    kind: backup
    product: Cohesity
    source: "Cohesity's public scripts, which restart it by this name"
    sureness: V
  - {display: "Rubrik Backup Service*", kind: backup, source: vendor's name, sureness: R}
  - {display: "*Backup Exec*", kind: backup, source: vendor's name, sureness: R}
  - {display: "*NetBackup*", kind: backup, source: vendor's name, sureness: R}
  - {display: "*BrightStor*", kind: backup, source: vendor's name, sureness: R}
  - {display: "*ARCserve*", kind: backup, source: vendor's name, sureness: R}
  - {display: "*NetWorker*", kind: backup, source: vendor's name, sureness: R}
  - {display: "TSM *", kind: backup, source: Tivoli Storage Manager's names, sureness: R}
  # Other monitors
  - {name: "NetIQ*", kind: monitor, source: vendor's short name, sureness: R}
  - {display: "*NetIQ*", kind: monitor, source: vendor's name, sureness: R}
  - {name: sysmgmthp, kind: monitor, source: HP Insight agents' short name, sureness: R}
  - {name: "CqMg*", kind: monitor, source: "Compaq Insight agents' short names", sureness: R}
  - {name: NSClientpp, kind: monitor, source: NSClient++'s short name, sureness: R}
  - {name: NSClient, kind: monitor, source: NSClient's short name, sureness: R}

programs:
  # Exchange System Manager ended with Exchange 2003. In published setup logs since 2013, the rule on open files never names
  # a console or the Performance Monitor [V]. Only PowerShell is known to disturb (setup.yml).
  - {image: perfmon.exe, kind: monitor, services: [], older: true, source: "Q235978, Q320097", sureness: V}
  - {image: perfmon4.exe, kind: monitor, services: [], older: true, source: name of the program, sureness: R}
  - {image: mmc.exe, kind: console, services: [], older: true, source: "KB 306505 (open consoles); name of the program", sureness: R}
  - {image: smlogsvc.exe, kind: monitor, services: [SysmonLog], source: name of the program, sureness: R}
  - {image: snmp.exe, kind: monitor, services: [SNMP], source: "Q178930; name of the program", sureness: R}
  - {image: snmptrap.exe, kind: monitor, services: [SNMPTRAP], source: name of the program, sureness: R}
  - {image: rtvscan.exe, kind: antivirus, services: ["Norton AntiVirus*", "Symantec AntiVirus*"], source: name of the program, sureness: R}
  - {image: mcshield.exe, kind: antivirus, services: [McShield], source: name of the program, sureness: R}
  - {image: ntrtscan.exe, kind: antivirus, services: [ntrtscan], source: name of the program, sureness: R}
  - {image: savservice.exe, kind: antivirus, services: [SAVService], source: name of the program, sureness: R}
  - {image: avp.exe, kind: antivirus, services: ["AVP*"], source: name of the program, sureness: R}
  - {image: inort.exe, kind: antivirus, services: [InoRT], source: name of the program, sureness: R}
  - {image: beremote.exe, kind: backup, services: ["BackupExec*"], source: name of the program, sureness: R}
  - {image: bpinetd.exe, kind: backup, services: ["NetBackup*"], source: name of the program, sureness: R}
  - {image: bpbkar32.exe, kind: backup, services: [], source: NetBackup while it backs up, sureness: R}
  - {image: nsrexecd.exe, kind: backup, services: [nsrexecd], source: name of the program, sureness: R}
  - {image: omniinet.exe, kind: backup, services: [OmniInet], source: name of the program, sureness: R}

# Programs that also affect servers with Exchange 5.5 from other computers. Wherever they run, they can start the System
# Attendant during an update, or keep its performance libraries open.
monitors:
  - {image: admin.exe, why: "a server monitor starts services again, whatever it watches", source: Q177221, sureness: V}
  - {image: perfmon.exe, why: "the Performance Monitor loads the libraries of the server that it watches", source: Q235978, sureness: V}
  - {image: perfmon4.exe, why: "the Performance Monitor loads the libraries of the server that it watches", source: name of the program, sureness: R}

# Every server since Windows Server 2016 has it, and administrators cannot stop or disable it [V,
# SERVICE_LAUNCH_PROTECTED_INFO]. Microsoft recommends exclusions instead [V, its page on antivirus for Exchange]. Short
# names: [V, exported services of Exchange servers, Microsoft's manual of Defender]. Those of drivers, and that long names
# contain the product's name in most languages: [R].
defender:
  names: [WinDefend, WdNisSvc, WdNisDrv, WdFilter, WdBoot, Sense, MDCoreSvc, MsSecCore, MsSecFlt, MsSecWfp, "webthreatdef*",
          SecurityHealthService]
  displays: ["*Windows Defender*", "*Microsoft Defender*"]

never:
  - MSExchange*
  - RESvc
  - POP3Svc
  - IMAP4Svc
  - NntpSvc
  - SMTPSVC
  - W3SVC
  - IISADMIN
  - HTTPFilter
  - MSSEARCH
  - MSADC
  - LME-*
  - ClusSvc
  - ClusDisk
  - MSDTC
  - WinRM
  - winmgmt
  - RemoteRegistry
  - LanmanServer
  - LanmanWorkstation
  - RpcSs
  - RpcLocator
  - DcomLaunch
  - Eventlog
  - PlugPlay
  - SamSs
  - Netlogon
  - Schedule
  - W32Time
  - Dnscache
  - Dhcp
  - lmhosts
  - NtLmSsp
  - ProtectedStorage
  - seclogon
  - TermService
  - WLBS
  - NTDS
  - Kdc
