# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The local shell on a server without Exchange, where the conformance tests put stand-ins for Exchange's cmdlets.

The lab interprets no PowerShell. It answers with its own cmdlets, for the server that the stand-ins describe.
"""

from .calls import Calls
from .management_shell import ManagementShell
from .organization import Organization, Server
lazy from ..windows.host import Host


class StandInShell(ManagementShell):
    """Runs the client's script if its command names a folder with the stand-ins."""

    def __init__(self, host: Host) -> None:
        here = Server("EX1")
        super().__init__(Organization().add(here), here, host, Calls())

    def problem(self, user: str, root: str | None, *, snap_in: bool) -> str:
        """Return why the cmdlets cannot be loaded, or an empty text."""
        there = root and not snap_in and self._host.files.exists(rf"{root}bin\RemoteExchange.ps1")
        return "" if there else r"The term 'bin\RemoteExchange.ps1' is not recognized as the name of a cmdlet."
