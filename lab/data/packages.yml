# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Update packages that lie on the share of the first domain controller. Names: E3SPnENG.EXE and E2KSPn [R],
# SP4_550I.EXE [V, Q241757], Exchange2003-KBnnnnnn-x86-LANG.exe [V, KB 817903]. Sizes: about those of the downloads [R].
# from: service packs that the package can be put on; result: what the host has afterwards.
# setup: the program to start in the extracted package [R for 2000 and 2003; V, Q241757 and Q248138 for 5.5].
# os, os_service_packs: the Windows that a hotfix of Windows is for (KB 831464 is in Server 2003 SP1 [R]).
# restart: always = the installer asks for a restart whatever the estate says (KB 831464 [V, KB 328839]).
# requires: a hotfix that must be there, else the installer refuses: the rollup after Exchange 2000 SP3 [V, bulletins];
# KB 831464 for Exchange 2003 SP1 on Windows Server 2003 without a service pack [R, TechRepublic].
# windows_wanted: the least service pack of Windows that the trade press names [R, ZDNet UK and 3sharp]; that setup refuses
# without it is nowhere said, and it does not here [U]. not_for: the edition that it is not meant for [R, ZDNet UK].
# content_filter: the first one makes an object for the whole organisation [V, Exchange team blog of 2005-09-02].
# form: sms_installer = a package that returns long before it has finished, and goes on under its own name: Qnnnnnn.exe as
# packages were called then [V, KB 257946, MS06-003]; without it update.exe of the Package Installer.
# without_log_switch: its update.exe is of 2004, and older than /log [I, KB 832475, MS04-035]; that it then fails: [U].
# edition, suite, windows: Small Business Server 2000 SP1, which brings itself, a service pack of Windows and the one of
# Exchange [V, KB 328839]; the names of its file and of its setup program, and that it asks for one restart: [U].
packages:
  exchange55-sp1:
    {file: SP1_550I.EXE, size: 33554432, kind: service_pack, product: "5.5", from: [0, 1], service_pack: 1,
     setup: 'ENG\Server\Setup\I386\Update.exe'}
  exchange55-sp2:
    {file: SP2_550I.EXE, size: 37748736, kind: service_pack, product: "5.5", from: [0, 1, 2], service_pack: 2,
     setup: 'ENG\Server\Setup\I386\Update.exe'}
  exchange55-sp3:
    {file: SP3_550I.EXE, size: 41943040, kind: service_pack, product: "5.5", from: [0, 1, 2, 3], service_pack: 3,
     setup: 'ENG\Server\Setup\I386\Update.exe'}
  exchange55-sp4:
    {file: SP4_550I.EXE, size: 46137344, kind: service_pack, product: "5.5", from: [0, 1, 2, 3, 4], service_pack: 4,
     setup: 'ENG\Server\Setup\I386\Update.exe'}
  exchange2000-sp1:
    {file: E2KSP1_ENGLISH.EXE, size: 96468992, kind: service_pack, product: "2000", from: [0, 1], service_pack: 1,
     setup: 'setup\i386\update.exe'}
  exchange2000-sp2:
    {file: E2KSP2_ENGLISH.EXE, size: 120586240, kind: service_pack, product: "2000", from: [0, 1, 2], service_pack: 2,
     setup: 'setup\i386\update.exe'}
  exchange2000-sp3:
    {file: E2KSP3_ENGLISH.EXE, size: 184549376, kind: service_pack, product: "2000", from: [0, 1, 2, 3], service_pack: 3,
     setup: 'setup\i386\update.exe', windows_wanted: 2, not_for: conferencing}
  exchange2003-sp1:
    {file: E3SP1ENG.EXE, size: 95420416, kind: service_pack, product: "2003", from: [0, 1], service_pack: 1,
     setup: 'setup\i386\update.exe', requires: KB831464}
  exchange2003-sp2:
    {file: E3SP2ENG.EXE, size: 113246208, kind: service_pack, product: "2003", from: [0, 1, 2], service_pack: 2,
     setup: 'setup\i386\update.exe', windows_wanted: 4, content_filter: true}
  exchange55-kb894689:
    {file: Exchange5.5-KB894689-x86-ENU.exe, size: 4194304, kind: hotfix, product: "5.5", from: [4], hotfix: KB894689,
     form: sms_installer}
  exchange2000-kb870540:
    {file: Exchange2000-KB870540-x86-ENU.exe, size: 22020096, kind: hotfix, product: "2000", from: [3], hotfix: KB870540,
     without_log_switch: true}
  exchange2000-kb912442:
    {file: Exchange2000-KB912442-x86-ENU.exe, size: 6291456, kind: hotfix, product: "2000", from: [3], hotfix: KB912442,
     requires: KB870540}
  exchange2000-kb894689:
    {file: Exchange2000-KB894689-x86-ENU.exe, size: 5242880, kind: hotfix, product: "2000", from: [3], hotfix: KB894689,
     requires: KB870540}
  exchange2000-kb931832:
    {file: Exchange2000-KB931832-x86-ENU.exe, size: 7340032, kind: hotfix, product: "2000", from: [3], hotfix: KB931832,
     requires: KB870540}
  sbs2000-sp1:
    {file: SBS2KSP1ENG.EXE, size: 209715200, kind: service_pack, product: "2000", edition: small_business,
     from: [0, 1, 2, 3], service_pack: 3, suite: 1, windows: 3, restart: always, setup: setup.exe}
  exchange2003-sp1-kb912442:
    {file: Exchange2003-SP1-KB912442-x86-ENU.exe, size: 6291456, kind: hotfix, product: "2003", from: [1],
     hotfix: KB912442}
  exchange2003-sp2-kb912442: &sp2_kb912442
    {file: Exchange2003-KB912442-x86-ENU.exe, size: 6291456, kind: hotfix, product: "2003", from: [2], hotfix: KB912442}
  exchange2003-kb912442: *sp2_kb912442
  exchange2003-sp1-kb931832:
    {file: Exchange2003-SP1-KB931832-x86-ENU.exe, size: 6291456, kind: hotfix, product: "2003", from: [1],
     hotfix: KB931832}
  exchange2003-kb931832:
    {file: Exchange2003-KB931832-x86-ENU.exe, size: 6291456, kind: hotfix, product: "2003", from: [2], hotfix: KB931832}
  windows2003-kb831464:
    {file: WindowsServer2003-KB831464-x86-ENU.exe, size: 1048576, kind: hotfix, product: windows, from: [],
     hotfix: KB831464, restart: always, os: [server2003], os_service_packs: [0], without_log_switch: true}
  # Updates of today's Windows: one for each generation, with the numbers of October 2025 [R].
  windows2016-kb5066836: &msu
    {file: windows10.0-kb5066836-x64.msu, size: 838860800, kind: hotfix, product: windows, from: [], hotfix: KB5066836,
     os: [server2016], os_service_packs: [0]}
  windows2019-kb5066586:
    {<<: *msu, file: windows10.0-kb5066586-x64.msu, hotfix: KB5066586, os: [server2019]}
  windows2022-kb5066782:
    {<<: *msu, file: windows10.0-kb5066782-x64.msu, hotfix: KB5066782, os: [server2022]}
  windows2025-kb5066835:
    {<<: *msu, file: windows11.0-kb5066835-x64.msu, hotfix: KB5066835, os: [server2025]}
  # Security updates of Exchange 2013 and later: the build that each brings tells the cumulative update that it is for.
  # Numbers and builds: [V, the vendor's table of builds]; the two forms: [V], which release comes in which: [R].
  exchange2016-cu23-kb5128898: &su
    {file: Exchange2016-KB5128898-x64-en.msp, size: 167772160, kind: hotfix, product: "2016", from: [],
     hotfix: KB5128898, build: 15.1.2507.77, form: security_update, restart: always}
  exchange2013-cu23-kb5024296:
    {<<: *su, file: Exchange2013-KB5024296-x64-en.msp, product: "2013", hotfix: KB5024296, build: 15.0.1497.48}
  exchange2019-cu13-kb5049233:
    {<<: *su, file: Exchange2019-KB5049233-x64-en.msp, product: "2019", hotfix: KB5049233, build: 15.2.1258.39}
  exchange2019-cu14-kb5128897:
    {<<: *su, file: Exchange2019-KB5128897-x64-en.msp, product: "2019", hotfix: KB5128897, build: 15.2.1544.50}
  exchange2019-cu15-kb5128896:
    {<<: *su, file: Exchange2019-KB5128896-x64-en.msp, product: "2019", hotfix: KB5128896, build: 15.2.1748.55}
  exchangese-rtm-kb5128895:
    {<<: *su, file: ExchangeSubscriptionEdition-KB5128895-x64-en.exe, product: se, hotfix: KB5128895,
     build: 15.2.2562.56}
  # The builds: [V, the vendor's CSS-Exchange]; the articles: [V, rafaelpfister.ch].
  exchangese-rtm-2026-12-su:
    {<<: *su, file: exchangese-rtm-2026-12-su.msp, product: se, hotfix: KB5133455, build: 15.2.2562.58}
  exchangese-cu1-2026-12-su:
    {<<: *su, file: exchangese-cu1-2026-12-su.msp, product: se, hotfix: KB5133456, build: 15.2.2956.6}
  # Cumulative updates, unpacked on the share. Builds: [V, the vendor's table]; license: whether the switch for it says
  # what becomes of diagnostic data [V since the cumulative updates of September 2021].
  exchange2013-cu23: &cu
    {file: 'exchange2013-cu23\Setup.exe', size: 1048576, kind: cumulative_update, product: "2013", from: [],
     build: 15.0.1497.2, form: cumulative_update, restart: always, license: plain}
  exchange2016-cu23:
    {<<: *cu, file: 'exchange2016-cu23\Setup.exe', product: "2016", build: 15.1.2507.6, license: diagnostic_data}
  exchange2019-cu14: &cu2019
    {<<: *cu, file: 'exchange2019-cu14\Setup.exe', product: "2019", build: 15.2.1544.4, license: diagnostic_data}
  exchange2019-cu15: {<<: *cu2019, file: 'exchange2019-cu15\Setup.exe', build: 15.2.1748.10}
  exchangese-rtm: {<<: *cu2019, file: 'exchangese-rtm\Setup.exe', product: se, build: 15.2.2562.17}
  exchangese-cu1: {<<: *cu2019, file: 'exchangese-cu1\Setup.exe', product: se, build: 15.2.2956.4}
# What an estate may name instead of the keys of several packages.
releases:
  # The last one for Exchange 2013. Those for others in it are superseded, and no estate has them.
  exchange-2023-03-su:
    - exchange2013-cu23-kb5024296
  exchange-2026-10-su:
    - exchange2016-cu23-kb5128898
    - exchange2019-cu14-kb5128897
    - exchange2019-cu15-kb5128896
    - exchangese-rtm-kb5128895
# These count among the newest updates, too. Their release has no entry above, because estates give its name to their own packages.
newest: [exchangese-rtm-2026-12-su, exchangese-cu1-2026-12-su]
# How the name of a package tells its language [R].
languages:
  - {en: ENGLISH, de: GERMAN, it: ITALIAN}
  - {en: ENG, de: DEU, it: ITA}
  - {en: ENU, de: DEU, it: ITA}
# Programs that keep a service pack from being installed while they run (KB 328839).
conflicting_processes: [setup.exe, update.exe, xcopy.exe]
# Seconds that extracting a package takes.
extract_seconds: 30
