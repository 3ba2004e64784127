---
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

# Products and their levels. V = read in the source named, I = follows from verified facts, R = general knowledge.
# Fields of a product:
#   version            as the directory's serialNumber shows it (V: Win32::Exchange, ExBPA)
#   services_version   registry value "Services Version" (V: Nessus smb_hotfixes)
#   levels             service pack -> first build of that level. A server between two of them has the lower
#                      level and a hotfix on top (I: file tables of MS06-029, MS07-026)
#   serial             build as serialNumber shows it, where known (V)
#   store              version of bin\store.exe that a level brings, where known. Where it is not, the build in the
#                      file's version has to lie in the level's range (I: ExBPA takes 6249 < store.exe < 6700 for 2000
#                      SP3, and 7234 and 7651 as bounds within 2003 SP1 and SP2, V: ExBPA 240c00aa, fcef7300)
#   store_hotfixes     version of bin\store.exe that a hotfix on a service pack brings (V: file tables of MS06-003,
#                      MS06-029, MS07-026; KB870540: evand blog)
#   last_store_fix     service pack -> its last version of bin\store.exe, if that has the build of the next service pack

"5.5":
  version: "5.5"
  services_version: 55
  # V: build table of righel/ms-exchange-version-nse, cross-checked with Q158530 and Q243604
  levels: {0: 1960, 1: 2232, 2: 2448, 3: 2650, 4: 2653}
  serial: {4: "2653.23"}
  store: {0: 5.5.1960.6, 1: 5.5.2232.11}         # V: Q243604
  store_hotfixes:
    4: {KB894689: 5.5.2658.34}
  last_store_fix: {3: 5.5.2653.22}               # V: Q248838

"2000":
  version: "6.0"
  services_version: 60
  levels: {0: 4417, 1: 4712, 2: 5762, 3: 6249}
  serial: {3: "6249.4"}
  store: {}
  store_hotfixes:
    3: {KB870540: 6.0.6603.1, KB894689: 6.0.6617.47, KB912442: 6.0.6618.4, KB931832: 6.0.6619.12}

"2003":
  version: "6.5"
  services_version: 65
  levels: {0: 6944, 1: 7226, 2: 7638}
  serial: {0: "6944.4", 1: "7226.6", 2: "7638.2"}
  store: {}
  store_hotfixes:
    1: {KB912442: 6.5.7233.69, KB916803: 6.5.7233.69, KB931832: 6.5.7235.2}
    2: {KB912442: 6.5.7650.28, KB931832: 6.5.7652.24}

# Products that can be in the same directory. They are only recognised there.
"2007":
  version: "8.0"
  services_version: 80
  levels: {}
  serial: {}
  store: {}
  store_hotfixes: {}
