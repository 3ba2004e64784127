# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""States of a server's components, and the requesters of these states.

Each requester has an entry of its own, and any state other than active wins [V]. Therefore a request is undone only
under the name of its requester.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from functools import cache, partial
from typing import Any

from ...cmdlets.result_fields import Answer, NotKnown
from ...cmdlets.shell import ExchangeShell
from ...dag.names import quote
from ...formats.components import (
    ACTIVE,
    HUB_TRANSPORT,
    MAINTENANCE_COMPONENTS,
    MAINTENANCE_REQUESTER,
    SERVER_WIDE_OFFLINE,
    SETUP_COMPONENTS,
    ComponentStates,
    maintenance_components,
)
from ...hosts.errors import Unreadable
from ...hosts.session import Session
from .component_requests import follows_server, hides_requesters, read_registry, requesters

COMMON_COMPONENTS = (HUB_TRANSPORT, SERVER_WIDE_OFFLINE)
"""Components of every server with cmdlets [V]."""


@dataclass
class Components:
    """Components of one server. ``name``: as Exchange knows it; ``session``: to the server itself."""

    session: Session
    shell: ExchangeShell
    name: str
    switched_at: float | None = None
    """When ServerWideOffline was last changed, which begins or ends the downtime of the server's users."""

    def read(self) -> ComponentStates:
        """Return the requested states of each component. Raises Unreadable if an important one is unknown."""
        states: ComponentStates = {}
        registry = cache(partial(read_registry, self.session))
        for row in self.shell.read("Get-ServerComponentState", Identity=self.name):
            try:
                requests = requesters(row, registry() if hides_requesters(row) else None)
                self._check_requester_is_known(row, requests)
                states[row["Component"]] = requests
            except Unreadable:
                if row["Component"] in (*MAINTENANCE_COMPONENTS, *SETUP_COMPONENTS):
                    raise
        if missing := [component for component in COMMON_COMPONENTS if component not in states]:
            raise NotKnown(
                f"Get-ServerComponentState returns nothing for {' and '.join(missing)} on {self.name}",
                remedy=f"run Get-ServerComponentState {quote(self.name)} in the Exchange Management Shell",
            )
        return states

    @staticmethod
    def _check_requester_is_known(row: Answer, requests: Mapping[str, str]) -> None:
        """Raise NotKnown if a component is not active although no requester is known, because then some are missing.

        If the whole server is offline, that is the reason for all other components.
        """
        has_requester = any(state != ACTIVE for state in requests.values())
        if not follows_server(row) and row["State"] != ACTIVE and not has_requester:
            raise NotKnown(
                f"{row['Component']} is {row['State']}, and the requester of that state is unknown",
                remedy="run Get-ServerComponentState in the Exchange Management Shell",
            )

    def request_state(self, states: ComponentStates, component: str, requester: str, state: str) -> bool:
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
        if component == SERVER_WIDE_OFFLINE:
            self.switched_at = self.shell.clock.now()
        states[component][requester] = state
        return True


def offline_requests(session: Session, shell: ExchangeShell, name: str) -> list[tuple[str, str]]:
    """Return component and requester of each request that ends a server's maintenance mode when it is withdrawn.

    The list is empty for a server that is in service.
    """
    states = Components(session, shell, name).read()
    in_maintenance = maintenance_components(states)
    requests: list[tuple[str, str]] = []
    for component, requested_states in states.items():
        for requester, state in requested_states.items():
            is_maintenance_mode = component in in_maintenance and requester == MAINTENANCE_REQUESTER
            if state != ACTIVE and (component in COMMON_COMPONENTS or is_maintenance_mode):
                requests.append((component, requester))
    is_out_of_service = any(component in COMMON_COMPONENTS for component, _requester in requests)
    return requests if is_out_of_service else []
