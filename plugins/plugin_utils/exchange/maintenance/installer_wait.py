# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Wait for the installer that is at work on a server.

An installer that may be Exchange's keeps the server out of service until it ends. Another product's does so only for a
short time, if all services of Exchange run. No installer allows a restart.
"""

from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass

from ...formats.host import RunningInstaller
from ...formats.states import STARTED_STATES
from ...hosts.errors import Refused, Unreadable, WaitTimeout
from ...hosts.lost_contact import CONNECTION_ERRORS
from ...hosts.models import Service
from ...hosts.session import Session
from ...wording.durations import format_wait
from ...wording.names import is_among
from ..catalogue.modern_exchange import NOT_WAITED_FOR, ON_DEMAND_SERVICES, never_disabled_services, own_services
from ..state_files.server_record import SERVICES, read_record
from .running_installers import read_installer

TIMEOUT = 2 * 3600.0
"""Longer than the longest known installation of a security update."""
SHORT_TIMEOUT = 600.0
"""Seconds to wait on a server that is still in service, or that could be."""
_REMEDY = (
    "Wait until it has finished. If it seems to hang, ask who started it: it may be waiting at a dialog box, and "
    "killing it leaves a partial installation"
)

Find = Callable[[Session], RunningInstaller | None]


def wait_for_installers(session: Session, find: Find = read_installer, seconds: float = TIMEOUT) -> bool:
    """Wait until ``find`` returns no installer. Return whether there was one. Raises Refused if it does not end.

    A session that only reads does not wait. Nor does a run whose wait for this server has timed out before.
    """
    wait = _Wait(session, find)
    has_found = wait.run(seconds)
    if wait.installer:
        raise wait.refusal(wait.installer)
    return has_found


def wait_before_return(session: Session, find: Find = read_installer) -> bool:
    """Wait like ``wait_for_installers``, but do not refuse for an installer that ``allows_return``."""
    wait = _Wait(session, find)
    has_found = wait.run(TIMEOUT)
    if wait.installer and not wait.allows_return:
        raise wait.refusal(wait.installer)
    return has_found


def is_left_by_installer(services: Mapping[str, Service]) -> bool:
    """Return whether services are disabled that an installer disables, but never an administrator."""
    never_disabled = never_disabled_services()
    return any(is_among(name, never_disabled) for name, service in services.items() if service.start_type == "disabled")


def allows_return(session: Session, installer: RunningInstaller) -> bool:
    """Return whether an installer is another product's, and has left all services of Exchange running."""
    if installer["sign"] != "other_product":
        return False
    try:
        services = own_services(session.all_services())
        saved = read_record(session).get(SERVICES) or {}
    except Unreadable:
        return False
    if is_left_by_installer(services):
        return False
    stopped_before = {name for name, entry in saved.items() if entry and entry.get("state") == "stopped"}
    return all(
        service.state in STARTED_STATES
        for name, service in services.items()
        if service.start_type == "auto" and not is_among(name, {*stopped_before, *NOT_WAITED_FOR, *ON_DEMAND_SERVICES})
    )


def warn_of_other_product(session: Session) -> list[str]:
    """Return a warning if the server returns to service although another product's installer has not ended."""
    if not session.read_only and not session.run_facts.knows(_short_wait_fact(session)):
        return []
    installer = read_installer(session)
    if installer is None:
        return []
    return [
        f"{session.host}: {_describe(installer)} is still running. The server returns to service, because "
        "that is another product, and Exchange's services are running. Check that installation, and restart the "
        "server in a maintenance window if it asks for that."
    ]


def _describe(installer: RunningInstaller) -> str:
    return ", ".join(installer["programs"])


def _short_wait_fact(session: Session) -> str:
    return f"another product's installer on {session.host} does not end"


@dataclass
class _Wait:
    """One wait, and what it has seen last."""

    session: Session
    find: Find
    installer: RunningInstaller | None = None
    _allows_return_since: float | None = None

    @property
    def allows_return(self) -> bool:
        """True if the server may return to service under ``installer``."""
        return self._allows_return_since is not None

    def run(self, seconds: float) -> bool:
        """Wait until there is no installer, or the time is over. Return whether there was one."""
        session = self.session
        is_over = self._is_over()
        if self.installer is None:
            return False
        timeout_fact = f"an installer on {session.host} does not end"
        if is_over or session.read_only or session.run_facts.knows(timeout_fact):
            return True
        name = _describe(self.installer)
        expected = min(seconds, SHORT_TIMEOUT) if self.allows_return else seconds
        session.progress(f"{name} is running; waiting up to {format_wait(expected)} for its end")
        session.prefetched.clear()
        with suppress(WaitTimeout):
            session.wait(
                lambda: self._is_over() or None, what=f"{name} to end", timeout=seconds, tolerate=CONNECTION_ERRORS
            )
        if self.installer:
            session.run_facts.remember(_short_wait_fact(session) if self.allows_return else timeout_fact)
        return True

    def refusal(self, installer: RunningInstaller) -> Refused:
        """Return the error for an installer that has not ended."""
        effect = "the server is not restarted, no service is started, and maintenance mode neither begins nor ends"
        if self.session.is_legacy:
            effect = "the server is not restarted"
        elif self.allows_return:
            effect = "the server is not restarted, and maintenance mode does not begin"
        message = f"{_describe(installer)} is running on {self.session.host}. Until it has ended, {effect}"
        return Refused(message, remedy=_REMEDY)

    def _is_over(self) -> bool:
        """Read the server, and return whether there is no reason to wait any longer."""
        session = self.session
        self.installer = self.find(session)
        since = self._allows_return_since
        self._allows_return_since = None
        if self.installer is None:
            return True
        if not allows_return(session, self.installer):
            return False
        now = session.clock.now()
        self._allows_return_since = now if since is None else since
        return now - self._allows_return_since >= SHORT_TIMEOUT or session.run_facts.knows(_short_wait_fact(session))
