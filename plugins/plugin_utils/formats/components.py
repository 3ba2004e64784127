# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Server components of Exchange 2013 and later: their requesters, and the one definition of maintenance mode."""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from .organization import ComponentFacts

MAINTENANCE_REQUESTER = "Maintenance"
MAINTENANCE_COMPONENTS = ("HubTransport", "UMCallRouter", "HighAvailability", "ServerWideOffline")
"""The components that maintenance mode sets. Exchange 2019 and later have no UMCallRouter, and early builds of 2013 no
HighAvailability."""
SETUP_REQUESTER = "Functional"
SETUP_COMPONENTS = ("ServerWideOffline", "Monitoring", "RecoveryActionsEnabled")
"""Requester and components of Setup, which takes these offline and leaves them so if it fails [V]."""
HEALTH_REQUESTER = "HealthAPI"
"""Managed Availability, as the cmdlet's reference spells it. A server writes HealthApi [V, exported objects]."""
_REQUESTERS = {
    name.casefold(): name
    for name in (HEALTH_REQUESTER, MAINTENANCE_REQUESTER, SETUP_REQUESTER, "Sidelined", "Deployment")
}
_ACTIVE = "Active"


def by_requester(requests: Iterable[tuple[str, str]]) -> dict[str, str]:
    """Return requester -> state, with one spelling for each requester. Of two spellings, a restriction counts."""
    states: dict[str, str] = {}
    for written, state in requests:
        requester = _REQUESTERS.get(written.casefold(), written)
        if states.get(requester, _ACTIVE) == _ACTIVE:
            states[requester] = state
    return states


def merge_requests(
    state: str | None, *, registry: Mapping[str, str] | None, directory: Mapping[str, str] | None
) -> dict[str, str]:
    """Return requester -> requested state of a component, from the two places in which Exchange stores them.

    If the component is not active, a restriction in either place counts: after a snapshot was restored, only the
    directory has it [I, Microsoft Q&A 409867]. Otherwise the registry wins, because the directory may lag behind.
    """
    registry = registry or {}
    directory = directory or {}
    if state == _ACTIVE:
        return {**directory, **registry}
    return by_requester([*registry.items(), *directory.items()])


def restrictions_of(component: ComponentFacts) -> dict[str, str]:
    """Return who has requested a state other than active: requester -> state."""
    if "requests" in component:
        return component["requests"]
    return merge_requests(component.get("state"), registry=component["registry"], directory=component["directory"])


def maintenance_components(states: Mapping[str, Mapping[str, str]]) -> dict[str, str]:
    """Return the components that show maintenance mode, with their states. ``states``: by component and requester."""
    return {
        component: requests[MAINTENANCE_REQUESTER]
        for component, requests in states.items()
        if component in MAINTENANCE_COMPONENTS and requests.get(MAINTENANCE_REQUESTER, _ACTIVE) != _ACTIVE
    }


def is_withdrawn_on_return(component: str, requester: str) -> bool:
    """Return whether a request ends when a run returns the server to service. Any other one stays."""
    if requester == SETUP_REQUESTER:
        return component in SETUP_COMPONENTS
    return requester == MAINTENANCE_REQUESTER and component in MAINTENANCE_COMPONENTS
