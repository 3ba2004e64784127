# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide whether a server with Exchange 2013 or later may return to service, from what it shows now."""

from contextlib import suppress
from typing import NamedTuple

from ...dag.manual_commands import end_maintenance_commands, service_commands, set_state_command
from ...formats.components import (
    ACTIVE,
    SETUP_COMPONENTS,
    SETUP_REQUESTER,
)
from ...hosts.computer import computer_name
from ...hosts.errors import CommandFailed, ReadOnlyViolation, Refused, Unreadable, WaitTimeout
from ...hosts.session import Session
from ...updates import cumulative
from ...updates.broken_updates import describe_broken_update
from ...updates.service_table import TRANSPORT
from ..catalogue.modern_exchange import EDGE, INSTALLED_KEYS, TOOLS, read_unfinished_setup, role_of
from ..catalogue.request_values import OFFLINE_KEY
from ..installer import broken_jobs
from ..maintenance.installer_wait import SHORT_TIMEOUT, wait_for_installers, warn_of_other_product
from ..maintenance.service_snapshot import ServiceSnapshot
from ..state_files.server_record import MAINTENANCE, OTHER_SERVICES, read_entry, read_record
from .installers import Jobs, read_jobs, wait_until_idle


class BrokenInstallation(NamedTuple):
    """An installation that has not reached its end."""

    what: str
    remedy: str
    keeps_out: bool
    """True if the server must not return to service with it."""
    is_setup: bool = False
    """True for Setup of a cumulative update, False for a security update."""


def check_may_return(session: Session) -> list[str]:
    """Wait for installers, and return the follow-up tasks of the return. Raises Refused if the server has to stay."""
    jobs = wait_until_idle(session, to_return=True, keys=[*INSTALLED_KEYS, OFFLINE_KEY])
    if any(broken_jobs.has_failed(state) for _key, _job, state in jobs) or _has_marks(session):
        # The installer may have left WMI disabled, which shows its result. A manual repair needs the services, too.
        with suppress(CommandFailed, ReadOnlyViolation, Unreadable, WaitTimeout):
            ServiceSnapshot(session).enable()
    installations = _find_broken_installations(session, jobs)
    if refusal := _pick_refusal(session, installations):
        raise Refused(f"{session.host} was not returned to service. {refusal.what}", remedy=refusal.remedy)
    follow_ups = [f"{session.host}: {broken.what} {broken.remedy}" for broken in installations]
    return [*follow_ups, *warn_of_other_product(session)]


def _has_marks(session: Session) -> bool:
    with suppress(Unreadable):
        return bool(broken_jobs.marked_updates(session))
    return False


def find_refusal(session: Session, jobs: Jobs) -> BrokenInstallation | None:
    """Return the installation for which ``check_may_return`` would refuse the server, or None."""
    return _pick_refusal(session, _find_broken_installations(session, jobs))


def check_could_return(session: Session) -> None:
    """Raise Refused before maintenance mode begins, if an installer would keep the server from leaving it again."""
    wait_for_installers(session, seconds=SHORT_TIMEOUT)


def has_broken_installation(session: Session) -> bool:
    """Return whether Setup has broken off, or a security update is half installed."""
    return any(broken.keeps_out for broken in _find_broken_installations(session, read_jobs(session)))


def _find_broken_installations(session: Session, jobs: Jobs) -> list[BrokenInstallation]:
    found = []
    with suppress(Unreadable):
        if action := read_unfinished_setup(session):
            what = "Setup has broken off, and Exchange does not work until it is complete."
            found.append(BrokenInstallation(what, _how_to_finish_setup(session, action), keeps_out=True, is_setup=True))
    with suppress(Unreadable):
        # A failure in the log may be a false alarm. If the server has served with it, it returns.
        maintenance_began = (read_entry(session, MAINTENANCE) or {}).get("since")
        for update in broken_jobs.find_broken_updates(session, jobs, maintenance_began):
            found.append(BrokenInstallation(*describe_broken_update(update), keeps_out=update["half_installed"]))
    return found


def _how_to_finish_setup(session: Session, action: str) -> str:
    if action == "install":
        return cumulative.interrupted_setup_problem(action)[1]
    if read_entry(session, MAINTENANCE) is None:
        return cumulative.interrupted_setup_problem("by hand")[1]
    return "Fix the cause. In the next run with that cumulative update, Setup resumes where it stopped."


def _pick_refusal(session: Session, installations: list[BrokenInstallation]) -> BrokenInstallation | None:
    """Return the installation that keeps the server out, with the commands for a person who decides otherwise."""
    broken = next((installation for installation in installations if installation.keeps_out), None)
    # ``served_broken``: the installation was already broken while the server was in service.
    if broken is None or role_of(session) == TOOLS or (read_entry(session, MAINTENANCE) or {}).get("served_broken"):
        return None
    otherwise = "To return it to service as it is, start its Exchange services or restart it, and then run there"
    return broken._replace(remedy=f"{broken.remedy} {otherwise}: {'; '.join(_manual_commands(session))}")


def _manual_commands(session: Session) -> list[str]:
    entries = read_record(session)
    commands = service_commands({name: saved or {} for name, saved in entries.get(OTHER_SERVICES, {}).items()})
    if role_of(session) == EDGE:
        return [*commands, f"Restart-Service {TRANSPORT}"]
    name = computer_name(session)
    if read_unfinished_setup(session):
        commands += [set_state_command(name, component, SETUP_REQUESTER, ACTIVE) for component in SETUP_COMPONENTS]
    return [*commands, *end_maintenance_commands(name, entries.get(MAINTENANCE))]
