---
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

# The built-in updates. Custom files are merged over this one, key by key: see exchange/catalogue/load.py for the fields.
# `restart` is asked (by default: a restart follows if the installer asks for one), always or never; `requires` lists updates that
# must already be on a host (on: cluster nodes, or any host); `applies` says for which Windows a windows_hotfix is; `edition` says
# that an update of Exchange is only for Small Business Server. `databases` is true if the store upgrades the databases when it
# starts on the new version. `database_minutes` estimates how long that keeps them offline, for the plan only; it is no timeout.
# `log.path` may contain {folder}, the update's own folder on the host, {exchange}, that of Exchange 5.5, and {drive}, its drive.
# `notes` gives the certainty of each value, and its source:
#   V = read in the source, I = follows from verified facts, R = general knowledge, U = unsure.
# No service pack has a command: no unattended form is known for 5.5, and that of later versions needs the site's `answer_file`.
# Without one, or a custom command line, an operator runs it.
# No hash is known here: the operator gives the SHA-256 of the downloaded file.

# The task files are in the role update_tasks.
windows-updates:
  title: Windows updates
  check: windows_search.yml
  prepare: windows_download.yml
  tasks: windows_install.yml
  client: win_updates.yml
  notes:
    - {about: "arguments and results of win_updates", sureness: V, source: "ansible.windows 3.6.1, documentation and source"}
    - {about: "titles of Exchange's updates contain the word Exchange", sureness: V, source: "published titles, in English"}
    - {about: minutes, sureness: U, source: estimate}

pending-restart:
  title: Pending restart
  kind: restart
  notes:
    - {about: "marks of a pending restart", sureness: V, source: "Get-ServerRebootPending.ps1 of microsoft/CSS-Exchange"}

exchange55-sp1:
  title: Exchange 5.5 Service Pack 1
  kind: service_pack
  product: "5.5"
  kb: null
  from: [{service_pack: 0}]
  result: {service_pack: 1, build: 2232}
  package: {file: SP1_550I.EXE}
  exit_codes: &setup_codes
    0: {meaning: success, success: true}
    3010: {meaning: "success, a restart is required", success: true, restart: true}
    1641: {meaning: "success, a restart has been started", success: true, restart: true}
    1602: {meaning: canceled by the user, success: false}
    1603: {meaning: fatal error during installation, success: false}
    1618: {meaning: another installation is running, success: false, again: true}
  log: &log55
    path: '{drive}\Exchange Server Setup.log'
    failure: ["did not complete", "Error code 0X", "failed, returning error code"]    # the last, for a site with its own `final`
    final: ["failed, returning error code", "Setup failed while"]
    in_use: "FileInUse::"
    ignore: "IGNORING PREVIOUS ERRORS"
  # A self-extracting archive; without -d all files would lie in one folder. By itself it asks nothing.
  extract: &extract55 '(if not exist "{folder}\files" mkdir "{folder}\files") & cd /d "{folder}\files" && "{package}" -d'
  restart: never
  minutes: 30
  processes: &processes55 [update.exe, setup.exe, xcopy.exe]
  notes: &notes55
    - {about: "restart: none is needed", sureness: V, source: KB 328839}
    - {about: "extract: -d", sureness: I, source: "Q170398 (service packs of 4.0 and 5.0)"}
    - {about: "where setup lies: ENG\\Server\\Setup\\I386\\Update.exe", sureness: V, source: "Q241757, Q248138"}
    - {about: result.build, sureness: V, source: "build table, Q158530, Q243604"}
    - {about: package.file, sureness: I, source: "naming SPn_55xx.EXE, Q241757"}
    - {about: command, sureness: U, source: no unattended form was found}
    - {about: "log: all phrases", sureness: U, source: "those of later versions; the failed logs in Q202258 and Q290226 have none"}
    - {about: "log.path: in the root of the drive on which Exchange is installed", sureness: V, source: "Q158545, Q290226"}
    - {about: exit_codes, sureness: R, source: no documentation of Setup's exit codes was found}
    - {about: minutes, sureness: U, source: estimate}

exchange55-sp2:
  title: Exchange 5.5 Service Pack 2
  kind: service_pack
  product: "5.5"
  kb: null
  from: [{service_pack: 0}, {service_pack: 1}]
  result: {service_pack: 2, build: 2448}
  package: {file: SP2_550I.EXE}
  exit_codes: *setup_codes
  log: *log55
  extract: *extract55
  restart: never
  minutes: 30
  processes: *processes55
  notes: *notes55

exchange55-sp3:
  title: Exchange 5.5 Service Pack 3
  kind: service_pack
  product: "5.5"
  kb: null
  from: [{service_pack: 0}, {service_pack: 1}, {service_pack: 2}]
  result: {service_pack: 3, build: 2650}
  package: {file: SP3_550I.EXE}
  exit_codes: *setup_codes
  log: *log55
  extract: *extract55
  restart: never
  minutes: 30
  processes: *processes55
  notes: *notes55

exchange55-sp4:
  title: Exchange 5.5 Service Pack 4
  kind: service_pack
  product: "5.5"
  kb: null
  from: [{service_pack: 0}, {service_pack: 1}, {service_pack: 2}, {service_pack: 3}]
  result: {service_pack: 4, build: 2653}
  package: {file: SP4_550I.EXE}             # V: Q241757
  exit_codes: *setup_codes
  log: *log55
  extract: *extract55
  restart: never
  minutes: 30
  processes: *processes55
  notes: *notes55

exchange2000-sp1:
  title: Exchange 2000 Service Pack 1
  kind: service_pack
  product: "2000"
  kb: null
  from: [{service_pack: 0}]
  result: {service_pack: 1, build: 4712}
  upgrades_virtual_server: true
  package: {}
  exit_codes: *setup_codes
  log: &log2000
    path: 'C:\Exchange Server Setup Progress.log'
    failure: ["did not complete", "Error code 0X", "failed, returning error code"]    # the last, for a site with its own `final`
    final: ["failed, returning error code", "Setup failed while"]
    in_use: "FileInUse::"
    ignore: "IGNORING PREVIOUS ERRORS"
  minutes: 30
  databases: true
  database_minutes: 30
  processes: &processes2000 [update.exe, setup.exe]
  notes: &notes2000
    - {about: result.build, sureness: V, source: build table of righel/ms-exchange-version-nse}
    - {about: "upgrades_virtual_server: the System Attendant does it as it comes online", sureness: V, source: "evand blog, KB 887722"}
    - {about: "databases: the store upgrades them as it starts", sureness: V, source: KB 328839}
    - {about: database_minutes, sureness: U, source: estimate; it grows with the databases}
    - {about: package.file, sureness: U, source: the name of the file was not found; the site gives it}
    - {about: "command: whether update.exe takes an answer file", sureness: U, source: TechNet cc164308 (opening only)}
    - {about: "log.path, log.ignore, 'Error code 0X'", sureness: V, source: "Exchange team blog 2004-04-07, geekswithblogs 2006-01-27"}
    - {about: "log.final: Setup goes on after a failed step", sureness: V, source: "KB 296095, KB 822583"}
    - {about: "log.in_use, 'did not complete', 'Setup failed while'", sureness: U, source: "published only for hotfixes, or as a dialog"}
    - {about: exit_codes, sureness: R, source: no documentation of update.exe's exit codes was found}
    - {about: minutes, sureness: U, source: estimate}

exchange2000-sp2:
  title: Exchange 2000 Service Pack 2
  kind: service_pack
  product: "2000"
  kb: null
  from: [{service_pack: 0}, {service_pack: 1}]
  result: {service_pack: 2, build: 5762}
  upgrades_virtual_server: true
  package: {}
  exit_codes: *setup_codes
  log: *log2000
  minutes: 30
  databases: true
  database_minutes: 30
  processes: *processes2000
  notes: *notes2000

exchange2000-sp3:
  title: Exchange 2000 Service Pack 3
  kind: service_pack
  product: "2000"
  kb: null
  from: [{service_pack: 0}, {service_pack: 1}, {service_pack: 2}]
  result: {service_pack: 3, build: 6249}
  upgrades_virtual_server: true
  package: {}
  exit_codes: *setup_codes
  log: *log2000
  minutes: 30
  databases: true
  database_minutes: 30
  processes: *processes2000
  notes: *notes2000

# Small Business Server 2000 takes exchange2000-sp3 like any server, or this one, which brings three levels. Whether one installer
# brings all of them, and which of them shows before the restart, is unsure: after it, all are checked.
sbs2000-sp1:
  title: Small Business Server 2000 Service Pack 1
  kind: service_pack
  product: "2000"
  edition: small_business
  kb: null
  from: [{service_pack: 0}, {service_pack: 1}, {service_pack: 2}, {service_pack: 3}]
  result: {service_pack: 3, build: 6249, windows_service_pack: 3, suite_service_pack: 1}
  package: {}
  exit_codes: *setup_codes
  log: *log2000
  restart: always
  minutes: 90
  databases: true
  database_minutes: 30
  processes: *processes2000
  notes:
    - {about: "result: Windows 2000 SP3 and Exchange 2000 SP3 come with it", sureness: V, source: KB 328839}
    - {about: "result: a later release, SP1a, brings Windows 2000 SP4", sureness: V, source: readme of June 2003}
    - {about: result.build, sureness: V, source: build table of righel/ms-exchange-version-nse}
    - {about: "result.suite_service_pack: ServicePackNumber below SmallBusinessServer", sureness: R, source: "V for Small Business Server 2003 (a team blog)"}
    - {about: "databases: the store upgrades them as it starts", sureness: V, source: KB 328839}
    - {about: "package.file, log, exit_codes", sureness: U, source: nothing about its setup was found; the site gives what it knows}
    - {about: restart, sureness: I, source: a service pack of Windows takes effect with a restart}
    - {about: "minutes, database_minutes", sureness: U, source: estimates}

exchange2003-sp1:
  title: Exchange Server 2003 Service Pack 1
  kind: service_pack
  product: "2003"
  kb: null
  from: [{service_pack: 0}]
  result: {service_pack: 1, build: 7226}
  requires: [{update: windows2003-kb831464, "on": any}]
  upgrades_virtual_server: true
  package: {file: E3SP1ENG.EXE}
  extract: '"{package}" /x:"{folder}\files" /q'
  exit_codes: *setup_codes
  log: *log2000
  minutes: 30
  processes: &processes2003 [update.exe, setup.exe]
  notes: &notes2003
    - {about: result.build, sureness: V, source: "build table; KB 328839 shows 7226.6 and 7638.2"}
    - {about: "requires, for SP1 on cluster nodes", sureness: V, source: "KB 328839, Windows IT Pro 46335"}
    - {about: "requires, for SP1 on other servers: its setup refuses without", sureness: R, source: "TechRepublic: Exchange Server 2003 Service Pack 1"}
    - {about: "requires, for SP2: it can stand in for SP1", sureness: R, source: no source asks for it again}
    - {about: package.file, sureness: R, source: E3SPnENG.EXE}
    - {about: extract, sureness: U, source: common form of self-extracting packages of that time}
    - {about: "answer_file: update.exe /UnattendFile", sureness: V, source: "XenServer's test system, github.com/gagomes/xenrt"}
    - {about: "log.path, log.ignore, 'Error code 0X'", sureness: V, source: "Exchange team blog 2004-04-07, geekswithblogs 2006-01-27"}
    - {about: "log.final: Setup goes on after a failed step", sureness: V, source: "KB 296095, KB 822583"}
    - {about: "log.in_use, 'did not complete', 'Setup failed while'", sureness: U, source: "published only for hotfixes, or as a dialog"}
    - {about: exit_codes, sureness: R, source: no documentation of update.exe's exit codes was found}
    - {about: minutes, sureness: U, source: estimate}

exchange2003-sp2:
  title: Exchange Server 2003 Service Pack 2
  kind: service_pack
  product: "2003"
  kb: null
  from: [{service_pack: 0}, {service_pack: 1}]              # V: cumulative, on RTM or SP1 (3sharp, 2005-11-24)
  result: {service_pack: 2, build: 7638}
  requires: [{update: windows2003-kb831464, "on": cluster}]
  upgrades_virtual_server: true
  package: {file: E3SP2ENG.EXE}
  extract: '"{package}" /x:"{folder}\files" /q'
  exit_codes: *setup_codes
  log: *log2000
  minutes: 30
  processes: *processes2003
  notes: *notes2003

# The other keys of a hotfix follow from its name, and from hotfixes.yml.
exchange2003-sp2-kb912442: &kb912442_on_sp2
  title: Security update for Exchange Server 2003 SP2 (MS06-029)
  package: {file: Exchange2003-KB912442-x86-ENU.exe}
  command: &with_log '"{package}" /quiet /norestart /log:"{log}"'         # V: MS05-021, MS06-003, MS06-019

exchange2003-kb912442: *kb912442_on_sp2

# The files for SP1 have the same names as those for SP2, so the site specifies them.
exchange2003-sp1-kb912442:
  title: Security update for Exchange Server 2003 SP1 (MS06-029)
  command: *with_log

exchange2003-kb931832:
  title: Security update for Exchange Server 2003 SP2 (MS07-026)
  package: {file: Exchange2003-KB931832-x86-ENU.exe}
  command: *with_log

exchange2003-sp1-kb931832:
  title: Security update for Exchange Server 2003 SP1 (MS07-026)
  command: *with_log

exchange2000-kb870540:
  title: Rollup for Exchange 2000 SP3 (August 2004)
  package: {file: Exchange2000-KB870540-x86-ENU.exe}

exchange2000-kb894689:
  title: Security update for Exchange 2000 SP3 (MS06-003)
  from: &after_rollup [{service_pack: 3, hotfix: KB870540}]               # V: bulletins (the rollup comes first)
  requires: &rollup [{update: exchange2000-kb870540, "on": any}]
  package: {file: Exchange2000-KB894689-x86-ENU.exe}
  command: *with_log

exchange2000-kb912442:
  title: Security update for Exchange 2000 SP3 (MS06-029)
  from: *after_rollup
  requires: *rollup
  package: {file: Exchange2000-KB912442-x86-ENU.exe}
  command: *with_log

exchange2000-kb931832:
  title: Security update for Exchange 2000 SP3 (MS07-026)
  from: *after_rollup
  requires: *rollup
  package: {file: Exchange2000-KB931832-x86-ENU.exe}
  command: *with_log

exchange55-kb894689:
  title: Security update for Exchange 5.5 SP4 (MS06-003)
  package: {file: Exchange5.5-KB894689-x86-ENU.exe}

# It has the installer of Exchange 2003's hotfixes, and gets their command, exit codes and log.
windows2003-kb831464:
  title: Hotfix for IIS 6.0 compression on Windows Server 2003
  kind: windows_hotfix
  product: windows
  kb: KB831464
  # Windows Server 2003 SP1 and later contain it; Windows 2000 has IIS 5.0 and no need of it.
  applies: {os: [server2003], os_service_pack: [0]}
  from: []
  result: {hotfix: KB831464}
  package: {file: WindowsServer2003-KB831464-x86-ENU.exe}
  restart: always
  notes:
    - {about: "restart, and that cluster nodes need it", sureness: V, source: KB 328839}
    - {about: "applies: contained in SP1 of Windows Server 2003", sureness: R, source: "no file list of KB 831464 was found"}
    - {about: "result: key below Updates", sureness: I, source: "pattern of Windows Server 2003\\SP1\\KB824146"}
    - {about: "result: HotFix key", sureness: V, source: KB 262841}
    - {about: package.file, sureness: R, source: naming of Windows hotfixes}
    - {about: "command: it is older than /log", sureness: I, source: KB 832475}
    - {about: minutes, sureness: U, source: estimate}
