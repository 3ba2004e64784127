# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lines of the log of modern Exchange's setup."""

HEAD = """
**********************************************
Starting Microsoft Exchange Server 2019 Setup
**********************************************
Local time zone: (UTC+01:00) Amsterdam, Berlin, Bern, Rome, Stockholm, Vienna.
Setup version: 15.2.1748.10.
Command Line Parameter Name='mode', Value='Upgrade'.
Command Line Parameter Name='iacceptexchangeserverlicenseterms_diagnosticdataoff', Value=''.
The locally installed version is 15.2.1544.4.
Performing Microsoft Exchange Server Prerequisite Check
"""
INSTALLING = """
Processing component 'Native images' (Configuring the server.).
Processing component 'Bridgehead Role Setter' (Configuring the Mailbox role: Transport service.).
"""
DISABLED = """
[ERROR] The following error was generated when "$error.Clear(); start-service MSExchangeServiceHost" was run
[ERROR] Cannot start service MSExchangeServiceHost on computer '.'.
[ERROR] The service cannot be started, either because it is disabled or because it has no enabled devices
[ERROR-REFERENCE] Id=BridgeheadRoleSetterComponent___115c1108 Component=EXCHANGE14:\\Current
Setup is stopping now because of one or more critical errors.
The Exchange Server setup operation didn't complete.  More details can be found in ExchangeSetup.log.
CurrentResult setupbase.maincore:396: 1
End of Setup
"""


def log(*parts: str) -> list[str]:
    """Return lines as setup writes them, a second apart."""
    lines = [line for part in parts for line in part.strip().splitlines()]
    return [f"[12/13/2026 22:{at // 60:02}:{at % 60:02}.0123] [1] {line}\r\n" for at, line in enumerate(lines)]
