# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Databases without a copy on another server. After an update they are mounted again if they were mounted before.

Databases with copies are moved by their DAG. Recovery databases serve no users, and a database that was
dismounted before stays dismounted.
"""

from collections.abc import Sequence
from contextlib import suppress

from ...cmdlets.cmdlet_errors import CmdletFailed
from ...cmdlets.result_fields import Answer
from ...cmdlets.shell import ExchangeShell
from ...dag.names import quote
from ...hosts.errors import CommandFailed, ConnectionLost, WaitTimeout
from ...hosts.session import Session
from ...wording.names import ByName
from ...wording.servers import short
from .switchovers import innermost_reason

NOT_MOUNTED_ON = "not mounted on "
"""Begins the problem of a database that is active on another member. That member's name follows."""
_AUTOMATIC_MOUNT_SECONDS = 120.0
"""Seconds in which the store mounts its databases by itself after its start. Then Exchange is told to do it."""


def databases_before_maintenance(shell: ExchangeShell, server: str) -> tuple[list[str], list[str]]:
    """Return the mounted databases without copies, and those of which a backup is running, maybe from another copy."""
    rows = _read_databases(shell, server)
    mounted = [row["Name"] for row in rows if _has_single_copy(row) and row.value("Mounted")]
    being_backed_up = [row["Name"] for row in rows if row.value("BackupInProgress")]
    return mounted, being_backed_up


def mount(session: Session, shell: ExchangeShell, server: str, names: Sequence[str], timeout: float) -> None:
    """Mount these databases again. Raises CommandFailed for those that are not mounted at the timeout."""
    dismounted = list(names)

    def all_are_mounted() -> bool | None:
        mounted = ByName({row["Name"]: row.value("Mounted") for row in _databases_without_copies(shell, server)})
        # A database that is missing from the list was deleted, or has a copy by now.
        dismounted[:] = [name for name in names if name in mounted and not mounted[name]]
        return None if dismounted else True

    def wait_until_mounted(seconds: float) -> bool:
        what = f"{', '.join(dismounted)} to be mounted on {server}"
        try:
            return session.wait(all_are_mounted, what=what, timeout=seconds, tolerate=(CmdletFailed,), expect_soon=True)
        except WaitTimeout:
            return False

    if not names or wait_until_mounted(min(_AUTOMATIC_MOUNT_SECONDS, timeout)):
        return
    refusals: dict[str, str] = {}
    # A read-only session only reports what is missing.
    to_mount = [] if session.read_only else dismounted
    for name in to_mount:
        session.progress(f"{name} did not mount automatically: mounting it")
        try:
            # Replaying the logs may take longer than the cmdlet waits. That is waited for below.
            with suppress(ConnectionLost):
                shell.change("Mount-Database", Identity=name)
        except CmdletFailed as error:
            refusals[name] = f" ({innermost_reason(error)})"
    some_may_still_mount = not session.read_only and len(refusals) < len(dismounted)
    if some_may_still_mount and wait_until_mounted(timeout):
        return
    databases = ", ".join(f"{name}{refusals.get(name, '')}" for name in dismounted)
    commands = "; ".join(f"Mount-Database {quote(name)}" for name in dismounted)
    raise CommandFailed(
        f"mounted before the update, but not now: {databases}",
        remedy=f"the Application log on {server} shows the cause (MSExchangeIS, ESE); then {commands}",
        away=list(dismounted),
    )


def mount_states(shell: ExchangeShell, server: str) -> dict[str, bool | None]:
    """Return database -> whether it is mounted, here or elsewhere, or None if unknown, for all copies on a server."""
    return {row["Name"]: row.value("Mounted") for row in _read_databases(shell, server)}


def mount_problems(shell: ExchangeShell, server: str) -> dict[str, str]:
    """Return database -> why it has no mail, or an empty text, for the copies on a server whose state is known."""
    rows = [row for row in _read_databases(shell, server) if row.value("Mounted") is not None]
    return {row["Name"]: "" if row.value("Mounted") else _not_mounted(row, server) for row in rows}


def _not_mounted(row: Answer, server: str) -> str:
    active_server = short(row.value("Server") or server)
    return "not mounted" if active_server == short(server) else f"{NOT_MOUNTED_ON}{active_server}"


def _databases_without_copies(shell: ExchangeShell, server: str) -> list[Answer]:
    return [row for row in _read_databases(shell, server) if _has_single_copy(row)]


def _has_single_copy(row: Answer) -> bool:
    return bool(row.value("ReplicationType") == "None")


def _read_databases(shell: ExchangeShell, server: str) -> list[Answer]:
    rows = shell.read("Get-MailboxDatabase", Server=server, Status=True)
    return [row for row in rows if not row.value("Recovery")]
