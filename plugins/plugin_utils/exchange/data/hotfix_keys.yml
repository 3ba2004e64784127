---
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

# Where installed hotfixes leave a key. Below HKLM.
#   updates    product folders below SOFTWARE\Microsoft\Updates. A hotfix of Exchange stands in the folder of the
#              *next* service pack (SP3\KB912442 on 2003 SP2), with or without "KB" before the number
#              (V: MS04-035, MS05-021, MS06-003, MS06-019, MS06-029, MS07-026, MS08-039, MS09-003, MS10-024).
#   flat       keys whose subkeys are hotfixes (HotFix: V, KB 262841; Uninstall\KBn: U)

updates:
  key: SOFTWARE\Microsoft\Updates
  exchange:
    "5.5": [Exchange Server 5.5]      # V: MS06-003
    "2000": [Exchange Server 2000]    # V: MS05-021
    "2003": [Exchange Server 2003]    # V: MS06-029
  # Windows' own; the pattern is documented for Windows Server 2003\SP1\KB824146 (V)
  windows: [Windows Server 2003, Windows 2000, Windows NT]
flat:
  - SOFTWARE\Microsoft\Windows NT\CurrentVersion\HotFix
  - SOFTWARE\Microsoft\Windows\CurrentVersion\Uninstall
