---
# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

# Fields of every package of the form .msu, updates of Windows since Vista, unless its entry has others. Such a package brings
# the hotfix of its kb.
# wusa.exe refuses to work below a WinRM session and works as a scheduled task (V: KB 2773898).
kind: windows_hotfix
product: windows
applies: {os_service_pack: [0]}
from: []
command: wusa.exe "{package}" /quiet /norestart
exit_codes:
  0: {meaning: success, success: true}
  3010: {meaning: "success, a restart is required", success: true, restart: true}
  2359301: {meaning: "success, a restart is required", success: true, restart: true}       # V: 0x240005, WU_S_REBOOT_REQUIRED
  2359302: {meaning: it is already installed, success: true}                               # V: 0x240006, KB 949545
  2149842967:   # V: 0x80240017
    meaning: it is not for this Windows, needs another update first, or a newer one is installed
    remedy: See the prerequisites in its KB article. If the server has a newer update, remove this one from mailops_exchange_update.
    success: false
  2147943458:   # V: 0x80070422, ERROR_SERVICE_DISABLED
    meaning: the Windows Update service (wuauserv) or Windows Modules Installer (TrustedInstaller) is disabled
    remedy: Set its start type to manual.
    success: false
  # 0x800f0838, CBS_E_MISSING_PREREQUISITE_BASELINES. V: the code, several public scripts that install such packages;
  # checkpoints, Microsoft's "Checkpoint cumulative updates and Microsoft Update Catalog usage"; the number, rbalsleyMSFT/FFU#163.
  2148468792:
    meaning: it builds on a checkpoint cumulative update, which this server lacks
    remedy: >-
      The Microsoft Update Catalog offers the checkpoint's .msu with this update (for Windows Server 2025 at least KB5043080).
      Install that one first. Or specify windows-updates in mailops_exchange_update, which installs both.
    success: false
  2147942405: {meaning: access denied, success: false}
  1618: {meaning: another installation is running, success: false, again: true}
processes: [wusa.exe]
