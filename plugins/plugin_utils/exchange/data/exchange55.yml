# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Facts about a server with Exchange 5.5 besides its level. V = read in the source, I = follows from verified facts,
# R = general knowledge, U = unsure.

# Its services in the order in which they start: the four of Exchange itself, then the optional ones. They stop in reverse
# order, or by `net stop MSExchangeSA /yes`, which Microsoft's articles print twice on purpose [V, Q246287].
services:
  core: [MSExchangeSA, MSExchangeDS, MSExchangeIS, MSExchangeMTA]
  # V: MSExchangeIMC, MSExchangeES, MSExchangeKMS; I: MSExchangeMCA; R: the others.
  optional: [MSExchangeES, MSExchangeIMC, MSExchangeMCA, MSExchangeKMS, MSExchangePCMTA, MSExchangeDX, MSExchangeFB]
  # Any other service of Exchange is known by its name.
  prefix: MSExchange
  # The directory may take 15 minutes to stop [R; Q246287: more than 10 for all services]: seconds until it counts as stuck.
  directory: MSExchangeDS
  directory_seconds: 1800
  # Programs that stop and start these services themselves, as patterns: nothing is started beside them. A hotfix is Q and
  # its number [V, KB 257946], later ones begin with the product and KB [V, KB 817903]; NT 4.0 cuts that name after KB.
  installers: [setup.exe, update.exe, "q[0-9]*.exe", "exchange*-kb*.exe"]
  # Asks for its password as it starts, so that the Performance Optimizer cannot start it and never ends [V, Q263718;
  # its name: Q290226].
  key_management: MSExchangeKMS

# The Performance Optimizer [V, Q175283; what it sets: Q282115, Q300048, Q169686, Q246125]. `keys`: below
# HKLM\SYSTEM\CurrentControlSet\Services, where the values lie that it sets. What they are on a server that nobody has tuned
# by hand, no source tells: so whether values were set by hand stays unknown, and all of them are kept.
optimizer:
  program: bin\perfwiz.exe
  image: perfwiz.exe
  log: System32\perfopt.log
  keys:
    - MSExchangeIS\ParametersSystem
    - MSExchangeIS\ParametersPrivate
    - MSExchangeIS\ParametersPublic
    - MSExchangeDS\Parameters
    - MSExchangeMTA\Parameters
  # Words in its log [U]. Q263718 shows only the dialog.
  failure: ["Failed to start"]

# Programs that watch Exchange and hold its files, or start its System Attendant in the midst of an update: server
# monitors run in the Administrator program, performance monitors hold the performance libraries [V, Q177221, Q320097].
# perfmon4.exe is the NT 4.0 one on Windows 2000 [R].
monitors: [admin.exe, perfmon.exe, perfmon4.exe]

# Components that a service pack does not touch (KB 328839, C3). `service`: how one is found; its program's file version
# tells its level, compared by the service pack's build: that add-ons carry it is [U], and a version that cannot be read
# counts as due. `folder`: below the service pack's root [V, KB 328839, Q238573].
addons:
  mailbox_manager:
    title: Mailbox Manager
    service: MSExchangeMCA                                  # I: Q244586, as the source of its events
    folder: ENG\Server\Support\Mbmngr\Setup\I386            # V: KB 328839
    setup: setup.exe                                        # R
  interorg_replication:
    title: the InterOrg Replication utility
    service: EXSSRV                                         # U
    folder: ENG\Server\Support\Exchsync\I386                # V: Q238573
    files: [Exscfg.exe, Exssrv.exe]                         # V: Q238573; that copying both is an upgrade: I
