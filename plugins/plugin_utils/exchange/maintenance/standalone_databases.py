# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Databases without a copy on another server. After an update they are mounted again if they were mounted before.

Databases with copies are moved by their availability group. Recovery databases serve no users, and a database that was
dismounted before stays dismounted.
"""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress

from ...cmdlets.cmdlet_errors import CmdletFailed
from ...cmdlets.result_fields import Answer
from ...cmdlets.shell import ExchangeShell
from ...dag.names import quote
from ...hosts.errors import CommandFailed, ConnectionLost, WaitTimeout
from ...hosts.session import Session
from .database_moves import reason_of

_BY_ITSELF = 120.0
"""Seconds in which the store mounts its databases by itself after its start. Then Exchange is told to do it."""


def databases_before_maintenance(shell: ExchangeShell, server: str) -> tuple[list[str], list[str]]:
    """Return the mounted databases without copies, and those of which a backup is running, maybe from another copy."""
    rows = _databases(shell, server)
    return (
        [each["Name"] for each in rows if _is_alone(each) and each.value("Mounted")],
        [each["Name"] for each in rows if each.value("BackupInProgress")],
    )


def mount(session: Session, shell: ExchangeShell, server: str, names: Sequence[str], timeout: float) -> None:
    """Mount these databases again. Raises CommandFailed for those that are not mounted at the timeout."""
    away = list(names)

    def back() -> bool | None:
        mounted = {each["Name"]: each.value("Mounted") for each in _databases_without_copies(shell, server)}
        # A database that is missing from the list was deleted, or has a copy by now.
        away[:] = [name for name in names if name in mounted and not mounted[name]]
        return None if away else True

    def all_back(seconds: float) -> bool:
        what = f"{', '.join(away)} to be mounted on {server}"
        try:
            return session.wait(back, what=what, timeout=seconds, tolerate=(CmdletFailed,), soon=True)
        except WaitTimeout:
            return False

    if not names or all_back(min(_BY_ITSELF, timeout)):
        return
    reasons: dict[str, str] = {}
    # A read-only session only reports what is missing.
    for name in [] if session.read_only else away:
        session.progress(f"{name} did not mount automatically: mounting it")
        try:
            # Replaying the logs may take longer than the cmdlet waits. That is waited for below.
            with suppress(ConnectionLost):
                shell.change("Mount-Database", Identity=name)
        except CmdletFailed as error:
            reasons[name] = f" ({reason_of(error)})"
    if not session.read_only and len(reasons) < len(away) and all_back(timeout):
        return
    told = ", ".join(f"{name}{reasons.get(name, '')}" for name in away)
    lines = "; ".join(f"Mount-Database {quote(name)}" for name in away)
    raise CommandFailed(
        f"mounted before the update, but not now: {told}",
        remedy=f"the Application log on {server} shows the cause (MSExchangeIS, ESE); then {lines}",
        away=list(away),
    )


def mount_states(shell: ExchangeShell, server: str) -> dict[str, bool | None]:
    """Return database -> whether it is mounted, here or elsewhere, or None if unknown, for all copies on a server."""
    return {each["Name"]: each.value("Mounted") for each in _databases(shell, server)}


def _databases_without_copies(shell: ExchangeShell, server: str) -> list[Answer]:
    return [each for each in _databases(shell, server) if _is_alone(each)]


def _is_alone(row: Answer) -> bool:
    return bool(row.value("ReplicationType") == "None")


def _databases(shell: ExchangeShell, server: str) -> list[Answer]:
    rows = shell.read("Get-MailboxDatabase", Server=server, Status=True)
    return [each for each in rows if not each.value("Recovery")]
