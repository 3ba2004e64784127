# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""States of a server's components, and the requesters of these states.

Each requester has an entry of its own, and any state other than active wins [V]. Therefore a request is undone only
under the name of its requester.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from ...cmdlets import values
from ...cmdlets.result_fields import Answer, NotKnown
from ...cmdlets.shell import ExchangeShell
from ...dag.names import quote
from ...hosts.errors import Unreadable
from .dags import REQUESTER, requesters

ACTIVE, INACTIVE, DRAINING = "Active", "Inactive", "Draining"
TRANSPORT, WIDE, CALLS, COPIES = "HubTransport", "ServerWideOffline", "UMCallRouter", "HighAvailability"
SAVED_COMPONENTS = (TRANSPORT, CALLS, COPIES, WIDE)
"""Components that a maintenance changes. Exchange 2019 and later have no UMCallRouter, and early builds of 2013 no
HighAvailability."""
SETUP, OF_SETUP = "Functional", (WIDE, "Monitoring", "RecoveryActionsEnabled")
"""Requester and components of setup, which takes these offline and leaves them so if it fails [V]."""
EVERYWHERE = (TRANSPORT, WIDE)
"""Components of every server with cmdlets [V]."""

States = dict[str, dict[str, str]]
"""Component -> requester -> requested state."""


@dataclass
class Components:
    """Components of one server. ``name``: as Exchange knows it."""

    shell: ExchangeShell
    name: str
    switched: float | None = None
    """When the whole server last went out of service or returned, so that its users' outage began or ended."""

    def read(self) -> States:
        """Return the requested states of each component. Raises Unreadable if an important one is unknown."""
        states: States = {}
        for each in self.shell.read("Get-ServerComponentState", Identity=self.name):
            try:
                # The server's own registry takes precedence. A request that is only in the directory counts, too.
                asked = {**(values.requesters(each.value("RemoteStates")) or {}), **requesters(each)}
                self._check(each, asked)
                states[each["Component"]] = asked
            except Unreadable:
                if each["Component"] in (*SAVED_COMPONENTS, *OF_SETUP):
                    raise
        if missing := [component for component in EVERYWHERE if component not in states]:
            raise NotKnown(
                f"Get-ServerComponentState returns nothing for {' and '.join(missing)} on {self.name}",
                remedy=f"run Get-ServerComponentState {quote(self.name)} in the Exchange Management Shell",
            )
        return states

    @staticmethod
    def _check(row: Answer, asked: Mapping[str, str]) -> None:
        """Raise NotKnown if a component is not active although no requester is known, because then some are missing.

        If the whole server is offline, that is the reason for all other components.
        """
        own = row["Component"] == WIDE or not row.value("ServerWideOfflineIsOffline")
        if own and row["State"] != ACTIVE and not any(state != ACTIVE for state in asked.values()):
            raise NotKnown(
                f"{row['Component']} is {row['State']}, and the requester of that state is unknown",
                remedy="run Get-ServerComponentState in the Exchange Management Shell",
            )

    def ask(self, states: States, component: str, requester: str, state: str) -> bool:
        """Request a state. Return False if it was requested already, or if the product has no such component.

        ``states``: the states requested so far, which this updates.
        """
        if component not in states or states[component].get(requester, ACTIVE) == state:
            return False

        parameters: dict[str, Any] = {
            "Identity": self.name,
            "Component": component,
            "Requester": requester,
            "State": state,
        }
        self.shell.change("Set-ServerComponentState", **parameters)
        if component == WIDE:
            self.switched = self.shell.clock.now()
        states[component][requester] = state
        return True


def maintenance_components(states: States) -> dict[str, str]:
    """Return the components that are out of service for maintenance, with their states."""
    return {name: asked[REQUESTER] for name, asked in states.items() if asked.get(REQUESTER, ACTIVE) != ACTIVE}


def requests_against_service(shell: ExchangeShell, name: str) -> list[tuple[str, str]]:
    """Return component and requester of each request that ends a server's maintenance mode when it is withdrawn.

    The list is empty for a server that is in service.
    """
    states = Components(shell, name).read()
    requests = [(component, who) for component, asked in states.items() for who in asked if asked[who] != ACTIVE]
    if not any(component in EVERYWHERE for component, unused in requests):
        return []
    return [(component, who) for component, who in requests if component in EVERYWHERE or who == REQUESTER]
