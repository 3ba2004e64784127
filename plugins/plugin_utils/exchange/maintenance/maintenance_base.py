# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Common base of the beginning and the end of maintenance: one server with Exchange 2013 or later."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from ...cmdlets.cmdlet_errors import CmdletFailed
from ...cmdlets.result_fields import Answer, NotKnown
from ...cmdlets.shell import ExchangeShell
from ...hosts.computer import CLUSTER_SERVICE, COMPUTER_NAME_KEY, computer_name
from ...hosts.errors import Unreadable
from ...hosts.session import Session
from ..catalogue.modern_exchange import EDGE, INSTALLED_KEYS, MAILBOX, REPLICATION, role_of
from ..state_files.server_record import MAINTENANCE, questions, read_entry
from .components import Components
from .dag_member import Membership
from .draining import SERVICE as TRANSPORT_SERVICE
from .draining import Transport
from .service_snapshot import WMI


def read_maintenance_note(session: Session) -> dict[str, Any] | None:
    """Return how far a run has put the server into maintenance, or None if it has not.

    ``offline``: the server is out of service. ``leaving``: it accepts no more mail, but is not out of service yet. Both
    are false for a server that has returned to service. ``policy``: the activation policy that a member of an
    availability group gets back. ``since``: when the maintenance began, in epoch seconds of the server's clock, or None
    if an earlier release wrote the note.
    """
    note = read_entry(session, MAINTENANCE)
    if note is None:
        return None
    policy = (note.get("member") or {}).get("policy")
    offline = bool(note.get("offline"))
    leaving = not offline and not note.get("apart")
    return {"offline": offline, "leaving": leaving, "policy": policy, "since": note.get("since")}


def identify_server(session: Session, name: str | None = None) -> tuple[str, str]:
    """Return the name of the server, and its role as ``role_of`` returns it. Raises Unreadable.

    ``name``: as the caller knows it. What the beginning and the end of a maintenance read next is prefetched.

    The state file takes precedence, so that the server can leave maintenance mode even if it no longer reports these.
    A name there must be that of the inventory, or it could aim the cmdlets at another server. Edge Transport uses none.
    """
    session.ask_ahead(
        questions(session, MAINTENANCE, MAINTENANCE, MAINTENANCE),
        values=[*INSTALLED_KEYS, COMPUTER_NAME_KEY],
        services=[CLUSTER_SERVICE, TRANSPORT_SERVICE, WMI],
    )
    note: dict[str, Any] = {}
    with suppress(Unreadable):
        note = read_entry(session, MAINTENANCE) or {}
    saved = str(note.get("name") or "")
    believed = saved.upper() == session.host.partition(".")[0].upper() or note.get("role") == EDGE
    called = name or (saved if believed else "") or computer_name(session)
    # Only the note of an Edge Transport server has a role. MAILBOX stands for all others, with databases or not.
    role = note.get("role", MAILBOX) if note else role_of(session)
    return called.partition(".")[0].upper(), role


@dataclass
class MaintenanceBase:
    """One server. ``name``: as Exchange knows it; ``session``: to the server itself; ``shell``: through any server."""

    session: Session
    shell: ExchangeShell
    name: str
    timeout: float

    @cached_property
    def components(self) -> Components:
        """Components of the server."""
        return Components(self.shell, self.name)

    @cached_property
    def transport(self) -> Transport:
        """Transport service of the server."""
        return Transport(self.session, self.shell, self.name, self.timeout)

    @cached_property
    def mailbox_server(self) -> Answer | None:
        """Mailbox server as Exchange reports it, or None for a server without databases."""
        try:
            return self.shell.one("Get-MailboxServer", Identity=self.name)
        except (CmdletFailed, NotKnown):
            if self.session.services([REPLICATION]):
                raise
            return None  # a Client Access server, which that cmdlet does not know

    @cached_property
    def member(self) -> Membership | None:
        """The server as a member of its database availability group, or None for a single server."""
        found = self.mailbox_server
        group = found["DatabaseAvailabilityGroup"] if found else None
        if found is None or not group:
            return None
        policy = found["DatabaseCopyAutoActivationPolicy"]
        return Membership(self.session, self.shell, self.name, group, policy, self.timeout)
