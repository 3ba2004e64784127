# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Exchange products and the levels of each: service pack, build (registry NewestBuild), serialNumber in the directory.
# Builds: [V] a public list of Exchange builds; 5.5 cross-checked with Q158530 and Q243604. The text of serialNumber:
# [V] KB 328839, Exchange Best Practices Analyzer; minor numbers of 5.5 before SP4, and of 2000 RTM to SP2: [R].
# hotfix_files: service pack -> hotfix -> version of store.exe that it brings [V, file tables of MS06-003, MS06-029 and
# MS07-026; KB870540: a team blog]; without one store.exe has the version of the level [I].
# services_version: registry value "Services Version" [V, detection scripts]. updates: folder below
# SOFTWARE\Microsoft\Updates, in which the next service pack's folder holds the hotfixes [V, MS06-029 and others];
# prefix: how the hotfix key is written there [V, MS06-003 for 5.5].
products:
  "5.5":
    title: Microsoft Exchange Server 5.5
    version: "5.5"
    services_version: 55
    updates: Exchange Server 5.5
    prefix: ""
    virtual_server_upgrade: none
    hotfix_files: {4: {KB894689: 5.5.2658.34}}
    root: C:\EXCHSRVR
    levels:
      - {service_pack: 0, build: 1960, serial: "Version 5.5 (Build 1960.4)"}
      - {service_pack: 1, build: 2232, serial: "Version 5.5 (Build 2232.9: Service Pack 1)"}
      - {service_pack: 2, build: 2448, serial: "Version 5.5 (Build 2448.8: Service Pack 2)"}
      - {service_pack: 3, build: 2650, serial: "Version 5.5 (Build 2650.24: Service Pack 3)"}
      - {service_pack: 4, build: 2653, serial: "Version 5.5 (Build 2653.23: Service Pack 4)"}
  "2000":
    title: Microsoft Exchange 2000 Server
    version: "6.0"
    services_version: 60
    updates: Exchange Server 2000
    prefix: KB
    # the System Attendant upgrades the virtual server by itself as it comes online [V, KB 887722 and a team blog]
    virtual_server_upgrade: automatic
    hotfix_files: {3: {KB870540: 6.0.6603.1, KB894689: 6.0.6617.47, KB912442: 6.0.6618.4, KB931832: 6.0.6619.12}}
    root: C:\Program Files\Exchsrvr
    levels:
      - {service_pack: 0, build: 4417, serial: "Version 6.0 (Build 4417.5)"}
      - {service_pack: 1, build: 4712, serial: "Version 6.0 (Build 4712.7: Service Pack 1)"}
      - {service_pack: 2, build: 5762, serial: "Version 6.0 (Build 5762.4: Service Pack 2)"}
      - {service_pack: 3, build: 6249, serial: "Version 6.0 (Build 6249.4: Service Pack 3)"}
  "2003":
    title: Microsoft Exchange Server 2003
    version: "6.5"
    services_version: 65
    updates: Exchange Server 2003
    prefix: KB
    # a menu entry of Cluster Administrator, no documented unattended form [V, KB 328839, KB 822582]
    virtual_server_upgrade: manual
    hotfix_files: {1: {KB912442: 6.5.7233.69, KB931832: 6.5.7235.2}, 2: {KB912442: 6.5.7650.28, KB931832: 6.5.7652.24}}
    root: C:\Program Files\Exchsrvr
    levels:
      - {service_pack: 0, build: 6944, serial: "Version 6.5 (Build 6944.4)"}
      - {service_pack: 1, build: 7226, serial: "Version 6.5 (Build 7226.6: Service Pack 1)"}
      - {service_pack: 2, build: 7638, serial: "Version 6.5 (Build 7638.2: Service Pack 2)"}
# Windows versions: registry CurrentVersion and CurrentBuildNumber, folder of a new installation [R].
systems:
  nt4: {version: "4.0", build: 1381, title: Microsoft Windows NT, root: 'C:\WINNT'}
  "2000": {version: "5.0", build: 2195, title: Microsoft Windows 2000, root: 'C:\WINNT'}
  server2003: {version: "5.2", build: 3790, title: Microsoft Windows Server 2003, root: 'C:\WINDOWS'}
  # CurrentVersion has stayed at 6.3 since [V]; kernel: what `ver` and WMI say [V, published build numbers].
  server2012r2: {version: "6.3", build: 9600, kernel: "6.3", title: Windows Server 2012 R2 Standard, root: 'C:\Windows'}
  server2016: {version: "6.3", build: 14393, kernel: "10.0", title: Windows Server 2016 Standard, root: 'C:\Windows'}
  server2019: {version: "6.3", build: 17763, kernel: "10.0", title: Windows Server 2019 Standard, root: 'C:\Windows'}
  server2022: {version: "6.3", build: 20348, kernel: "10.0", title: Windows Server 2022 Standard, root: 'C:\Windows'}
  server2025: {version: "6.3", build: 26100, kernel: "10.0", title: Windows Server 2025 Standard, root: 'C:\Windows'}
  # Its version 24H2 has the build of that server [V].
  windows11: {version: "6.3", build: 26100, kernel: "10.0", title: Windows 10 Pro, root: 'C:\Windows', desk: true}
# Hotfixes of Windows, not of Exchange: where they are registered [I for KB831464: the folder of the next Windows SP].
windows_hotfixes:
  KB831464: Windows Server 2003\SP1
# OEM and ANSI code pages of the console by language [R].
code_pages: {en: [437, 1252], de: [850, 1252], it: [850, 1252]}
