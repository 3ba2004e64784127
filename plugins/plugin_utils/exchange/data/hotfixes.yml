---
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

# The defaults of a hotfix of Exchange 5.5, 2000 and 2003, for the built-in entries of updates.yml and for a site's own.
# catalogue/hotfixes.py adds what follows from the number. updates.yml explains the keys.

versions:
  "2003": &package_installer
    from: [{service_pack: 2}]
    command: '"{package}" /q /z'
    exit_codes:
      0: {meaning: success, success: true}
      3010: {meaning: "success, a restart is required", success: true, restart: true}
      1641: {meaning: "success, a restart has been started", success: true, restart: true}
      1602: {meaning: canceled by the user, success: false}
      1603: {meaning: "fatal error during installation (extended codes are masked to this one)", success: false}
      1618: {meaning: another installation is running, success: false, again: true}
    log:
      path: '{folder}\update.log'              # only for a command with /log: see updates/hotfix_log.py
      failure: ["did not complete", "Update.exe extended error code", "return code was masked to"]
      in_use: "FileInUse::"
      ignore: "IGNORING PREVIOUS ERRORS"
    minutes: 10
    processes: [update.exe]
    notes:
      - {about: "command: /q /z; /log came only in 2005", sureness: V, source: "MS04-035, KB 832475"}
      - {about: "package.file, result, from", sureness: V, source: "KB 817903 (naming), MS05-021, MS06-003, MS06-029, MS07-026"}
      - {about: "exit_codes 0, 3010, 1603", sureness: V, source: "Microsoft's update metadata (other products), log of a failure"}
      - {about: "exit_codes 1602, 1618, 1641", sureness: R, source: codes of Windows Installer}
      - {about: log.in_use, sureness: V, source: "KB 328839; no second source"}
      - {about: log.failure, sureness: V, source: "documentation of update.exe"}
      - {about: log.ignore, sureness: U, source: published only for service packs}
      - {about: "restart: as the installer asks", sureness: V, source: "MS06-003, MS06-019, MS08-039, MS09-003"}
      - {about: "upgrades_virtual_server: skipped for a hotfix", sureness: V, source: KB 328839}
      - {about: "databases: a hotfix of the store of Exchange 2000 upgrades them", sureness: V, source: KB 328839}
      - {about: "minutes, database_minutes", sureness: U, source: estimates}

  "2000":
    <<: *package_installer
    from: [{service_pack: 3}]
    # Each built-in one brings another store.exe (V: file tables of the bulletins; KB870540: evand blog).
    databases: true
    database_minutes: 10

  "5.5":
    from: [{service_pack: 4}]
    # Returns before it has finished, so the run waits until its processes have ended. Its exit code proves nothing.
    command: '"{package}" /s'
    returns_early: true
    restart: never
    exit_codes:
      0: {meaning: "accepted, but the outcome is still unknown", success: true}
    log:
      # The last line of a complete log. A log without it is a failure.
      success: ["User Rights:"]
      failure: ["did not complete"]
      in_use: "FileInUse::"
    minutes: 10
    notes:
      - {about: "returns_early: wait until Qnnnnnn.exe has gone", sureness: V, source: "KB 257946, Q326322, MS06-003"}
      - {about: "processes: the package's own name; before 2003 that was Q and the number", sureness: I, source: "KB 257946, KB 817903"}
      - {about: "restart: none; it restarts IIS, the store and the System Attendant", sureness: V, source: MS06-003}
      - {about: "log.path: Install.log, in the hotfix's folder below the install root", sureness: V, source: "KB 257946, MS06-003"}
      - {about: log.success, sureness: I, source: "the only published log, in Q275292, ends with it"}
      - {about: "log: all other phrases", sureness: U, source: "those of later installers; the good log in Q275292 has none"}
      - {about: command, sureness: V, source: "KB 257946, MS06-003"}
      - {about: package.file, sureness: I, source: "KB 257946 (Exchange5.5-KBnnnnnn-x86-enu)"}
      - {about: exit_codes, sureness: R, source: "the code says little, because the package returns early"}
      - {about: minutes, sureness: U, source: estimate}

# Built-in hotfixes of Windows with the same installer.
windows:
  windows2003-kb831464: *package_installer

# Later hotfixes need these (V: bulletins), earlier ones do not. So a plan names them, and never assumes them.
rollups:
  "2000": {update: exchange2000-kb870540, title: KB870540 of August 2004, from: {service_pack: 3}}

# Built-in packages that write %SystemRoot%\KBnnnnnn.log, whatever a site's log.path says: /log came later (KB 832475).
older_than_log_switch: [exchange2000-kb870540, windows2003-kb831464]
