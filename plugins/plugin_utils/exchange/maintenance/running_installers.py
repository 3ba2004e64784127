# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the installers that are at work on a server with Exchange 2013 or later, whoever has started them.

Only proof counts, because an installer keeps the server out of service. An idle service, a user's program with an
installer's name, and a reading that fails are no proof.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence
from contextlib import suppress

from ...hosts.errors import Refused, Unreadable, WaitTimeout
from ...hosts.lost_contact import GONE
from ...hosts.process_names import MODERN_INSTALLERS, running, running_on
from ...hosts.session import Session
from ...hosts.wait import duration

TIMEOUT = 2 * 3600.0
"""Longer than the longest known installation of a security update."""
IN_PROGRESS_KEY = r"HKLM\SOFTWARE\Microsoft\Windows\CurrentVersion\Installer\InProgress"
"""Key that exists during an installation, and after an interrupted one [V, Microsoft's page on Msizap]."""
_MSIEXEC = "msiexec.exe"
"""Its service (``/V``) and programs that it has started for a package stay for minutes after an installation [R]."""
_MSI_SERVICE = "msiserver"
_INSTALL_ARGUMENTS = re.compile(r"\s[/-](?:[ipxfaj]|package|update|uninstall)", re.IGNORECASE)
"""Arguments with which msiexec installs, repairs or removes something [V, Microsoft's page on msiexec]."""


def find_installers(session: Session) -> list[str]:
    """Return the programs that are installing something now. While WMI is off, only Windows Installer can be seen."""
    with suppress(Unreadable):
        if _has_open_installation(session):
            return [_MSIEXEC]
    with suppress(Unreadable):
        processes = session.processes()
        return running_on(session, MODERN_INSTALLERS, processes) or _find_msiexec_client(session, processes)
    return []


def wait_for_installers(
    session: Session, find: Callable[[Session], list[str]] = find_installers, seconds: float = TIMEOUT
) -> bool:
    """Wait until ``find`` returns no installer. Return whether there was one. Raises Refused if it does not end.

    A session that only reads does not wait. Nor does a run whose wait for this server has timed out before.
    """
    installers = ", ".join(find(session))
    if not installers:
        return False
    timeout_fact = f"an installer on {session.host} does not end"
    if not session.read_only and not session.run_facts.knows(timeout_fact):
        session.progress(f"{installers} is running; waiting up to {duration(seconds)} for its end")
        session.ahead.clear()
        with suppress(WaitTimeout):
            what = f"{installers} to end"
            return session.wait(lambda: None if find(session) else True, what=what, timeout=seconds, tolerate=GONE)
        session.run_facts.remember(timeout_fact)
    raise Refused(
        f"{installers} is running on {session.host}. Until it has ended, the server is not restarted, no service is "
        "started, and maintenance mode neither begins nor ends",
        remedy="Wait until it has finished. If it seems to hang, ask who started it: it may be waiting at a "
        "dialog box, and killing it leaves a partial installation",
    )


def _has_open_installation(session: Session) -> bool:
    """Return whether Windows Installer is at work. Its key alone may be left from a crash."""
    if not session.registry_key(IN_PROGRESS_KEY).there:
        return False
    service = session.services([_MSI_SERVICE]).get(_MSI_SERVICE)
    return service is not None and service.state == "running"


def _find_msiexec_client(session: Session, processes: Sequence[tuple[str, int]]) -> list[str]:
    """Return msiexec if it was started for a package. The registry shows that only after its preparations."""
    if running((image for image, _process in processes), [_MSIEXEC]):
        for process_id, command_line in session.command_lines(_MSIEXEC).items():
            if _INSTALL_ARGUMENTS.search(command_line) and not session.is_users_process(process_id):
                return [_MSIEXEC]
    return []
