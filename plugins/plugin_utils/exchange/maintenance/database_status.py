# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Status of databases at the end of a run: where each is active, whether it is mounted, its healthy copies."""

from collections.abc import Collection
from typing import TypedDict

from ...cmdlets.cmdlet_errors import CmdletFailed
from ...cmdlets.result_fields import Answer
from ...cmdlets.shell import ExchangeShell
from ...hosts.errors import Unreadable
from ...wording.names import is_among
from ...wording.servers import short
from . import dags
from .switchovers import copy_not_ready_reason


class DatabaseStatus(TypedDict):
    """A database."""

    active: str | None
    """The server on which it is active."""
    mounted: bool | None
    """None if that is unknown."""
    copies: list[str]
    """The servers with a copy, including the active one."""
    healthy: list[str]
    """The servers with a healthy copy, including the active one."""


def read(shell: ExchangeShell, servers: Collection[str]) -> dict[str, DatabaseStatus]:
    """Return the databases by name, without recovery databases. This takes two cmdlets, however many there are.

    ``servers``: return only databases with a copy on one of these servers, or all if empty.
    """
    try:
        listed = shell.read("Get-MailboxDatabase")
        copies = dags.copies(shell)
    except CmdletFailed, Unreadable:
        if not servers:
            raise
        listed, copies = _read_by_name(shell, servers)

    recovery_databases = [database["Name"] for database in listed if database.value("Recovery")]
    rows = [row for row in copies if not is_among(row["DatabaseName"], recovery_databases)]

    wanted_servers = {short(name) for name in servers}
    databases: dict[str, DatabaseStatus] = {}
    for name, (active, mounted) in dags.active_copies(rows).items():
        is_healthy_on = {
            short(row["MailboxServer"]): copy_not_ready_reason(row) is None
            for row in rows
            if row["DatabaseName"] == name
        }
        if not wanted_servers or wanted_servers.intersection(is_healthy_on):
            databases[name] = {
                "active": active or None,
                "mounted": mounted,
                "copies": list(is_healthy_on),
                "healthy": [server for server, is_healthy in is_healthy_on.items() if is_healthy],
            }
    return databases


def _read_by_name(shell: ExchangeShell, servers: Collection[str]) -> tuple[list[Answer], list[Answer]]:
    """Return the databases of these servers, and all their copies. A broken one elsewhere is not asked for."""
    mailbox_servers = {short(server["Name"]) for server in shell.read("Get-MailboxServer")}
    listed = {
        database["Name"]: database
        for server in sorted(mailbox_servers.intersection(map(short, servers)))
        for database in shell.read("Get-MailboxDatabase", Server=server)
    }
    return list(listed.values()), [row for name in listed for row in dags.copies(shell, database=name)]
