# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Session in which an operator runs a setup: the console, or Terminal Services (Remote Desktop).

A service pack that is installed by Terminal Services needs a restart, whatever its setup says, but not on a cluster
node [V, KB 328839]. On Server 2003 the console is session 0, and Remote Desktop can connect to it. On Windows 2000 it
cannot [V, KB 278845]. If the session of the setup is unknown, the server is restarted.
"""

from ...formats.host import Exchange
from ...hosts.process_names import running
from ...hosts.session import Session
from .installer import Installer

_TERMINAL_SERVICES = "TermService"
_CONSOLE_SESSION = 0


class SetupSession:
    """The session in which an operator runs the setup of an update."""

    def __init__(self, session: Session, installer: Installer, exchange: Exchange) -> None:
        """Read whether the session matters. ``exchange``: as ``read_exchange``."""
        self._session = session
        self._programs = installer.programs
        self._sessions_of_setup: set[int] = set()
        self.matters = False
        if may_matter(installer, exchange):
            service = session.services([_TERMINAL_SERVICES]).get(_TERMINAL_SERVICES)
            self.matters = service is not None and service.state != "stopped"
        # Only tasklist.exe shows the sessions. Windows 2000 lacks it, and RPC does not run it.
        self._can_see_sessions = exchange["os"]["name"] == "server2003" and session.uses_console_programs

    @property
    def advice(self) -> str:
        """Advice for the operator who logs on, or "" if the session does not matter."""
        if not self.matters:
            return ""
        if self._can_see_sessions:
            return (
                "With Remote Desktop, use the console session (mstsc /console, or /admin): any other session "
                "requires a restart."
            )
        return "Because Terminal Services runs there, the server needs a restart after Setup."

    @property
    def restart_reason(self) -> str:
        """Reason for the restart."""
        if self._sessions_of_setup:
            return "Setup ran in a Remote Desktop session, not in the console session"
        return "it is unknown whether Setup ran at the console or over Remote Desktop"

    def poll(self) -> bool:
        """Look for the programs of the setup until they have been seen once. Return False if surely none runs."""
        if not self.matters or self._sessions_of_setup:
            return True
        desktops = self._session.process_sessions() or []
        names = running((image for image, _number in desktops), self._programs)
        self._sessions_of_setup = {number for image, number in desktops if image in names}
        return bool(names) or not desktops

    @property
    def is_console(self) -> bool:
        """True if the setup was seen in the console session, and in no other."""
        return self._sessions_of_setup == {_CONSOLE_SESSION}


def may_matter(installer: Installer, exchange: Exchange) -> bool:
    """Return whether KB 328839 asks for a restart after such an update there, and no other rule decides that."""
    applies_to_kind = installer.kind.has_product_setup and installer.procedure.restarts_after_session
    return applies_to_kind and installer.update["restart"] == "asked" and not exchange["clustered"]
