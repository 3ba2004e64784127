# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Server components of Exchange 2013 and later: their requesters, and the one definition of maintenance mode."""

from collections.abc import Iterable, Mapping

from .organization import ComponentFacts

ACTIVE = "Active"
INACTIVE = "Inactive"
DRAINING = "Draining"

HUB_TRANSPORT = "HubTransport"
SERVER_WIDE_OFFLINE = "ServerWideOffline"
UM_CALL_ROUTER = "UMCallRouter"
HIGH_AVAILABILITY = "HighAvailability"

MAINTENANCE_REQUESTER = "Maintenance"
MAINTENANCE_COMPONENTS = (HUB_TRANSPORT, UM_CALL_ROUTER, HIGH_AVAILABILITY, SERVER_WIDE_OFFLINE)
"""The components that maintenance mode sets. Exchange 2019 and later have no UMCallRouter, and early builds of 2013 no
HighAvailability."""
SETUP_REQUESTER = "Functional"
SETUP_COMPONENTS = (SERVER_WIDE_OFFLINE, "Monitoring", "RecoveryActionsEnabled")
"""Requester and components of Setup, which takes these offline and leaves them so if it fails [V]."""
HEALTH_REQUESTER = "HealthAPI"
"""Managed Availability, as the cmdlet's reference spells it. A server writes HealthApi [V, exported objects]."""
REQUESTERS = (HEALTH_REQUESTER, MAINTENANCE_REQUESTER, SETUP_REQUESTER, "Sidelined", "Deployment")
_SPELLINGS = {name.casefold(): name for name in REQUESTERS}
UNREADABLE_STATE = "?"
"""For a value of the registry that has an unexpected form."""

ComponentStates = dict[str, dict[str, str]]
"""Component -> requester -> requested state."""


def by_requester(requests: Iterable[tuple[str, str]]) -> dict[str, str]:
    """Return requester -> state, with one spelling for each requester. Of two spellings, a restriction counts."""
    states: dict[str, str] = {}
    for written, state in requests:
        requester = _SPELLINGS.get(written.casefold(), written)
        if states.get(requester, ACTIVE) == ACTIVE:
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
    if state == ACTIVE:
        return {**directory, **registry}
    return by_requester([*registry.items(), *directory.items()])


def restrictions_of(component: ComponentFacts) -> dict[str, str]:
    """Return who has requested a state other than active: requester -> state."""
    if "requests" in component:
        return component["requests"]
    return merge_requests(component.get("state"), registry=component["registry"], directory=component["directory"])


def restrictions(requests: Mapping[str, str]) -> dict[str, str]:
    """Return the requests that are known to ask for a state other than active."""
    return {requester: state for requester, state in requests.items() if state not in (ACTIVE, UNREADABLE_STATE)}


def registry_explains(requests: Mapping[str, str], count: int, state: str, *, follows_server: bool = False) -> bool:
    """Return whether the registry's values of a component can stand in for the requests that a shell does not name.

    Their form is only inferred, so they have to agree with the shell: in their ``count``, and with the ``state``.
    ``follows_server``: the whole server is offline, which is reason enough for another component to be inactive.
    """
    if len(requests) != count or UNREADABLE_STATE in requests.values():
        return False
    strictest = next((strict for strict in (INACTIVE, DRAINING) if strict in requests.values()), ACTIVE)
    return state == strictest or (follows_server and state == INACTIVE)


def restrictions_by_component(components: Mapping[str, ComponentFacts], registry: ComponentStates) -> ComponentStates:
    """Return ``restrictions_of`` each component. The server's ``registry`` adds those that the shell has not named."""
    states = {}
    for name, facts in components.items():
        count = facts.get("unread_requests")
        if count and registry_explains(registry.get(name, {}), count, facts["state"]):
            states[name] = restrictions(registry[name])
        else:
            states[name] = restrictions_of(facts)
    if states.get(SERVER_WIDE_OFFLINE) and "unread_requests" in components[SERVER_WIDE_OFFLINE]:
        # Such a shell cannot show which other components of an offline server have a request of their own.
        return {name: found for name, requests in registry.items() if (found := restrictions(requests))} | states
    return states


def maintenance_components(states: Mapping[str, Mapping[str, str]]) -> dict[str, str]:
    """Return the components that show maintenance mode, with their states. ``states``: by component and requester."""
    return {
        component: requests[MAINTENANCE_REQUESTER]
        for component, requests in states.items()
        if component in MAINTENANCE_COMPONENTS and requests.get(MAINTENANCE_REQUESTER, ACTIVE) != ACTIVE
    }


def is_withdrawn_on_return(component: str, requester: str) -> bool:
    """Return whether a request ends when a run returns the server to service. Any other one stays."""
    if requester == SETUP_REQUESTER:
        return component in SETUP_COMPONENTS
    return requester == MAINTENANCE_REQUESTER and component in MAINTENANCE_COMPONENTS


def offline_requesters(registry: ComponentStates) -> list[str]:
    """Return who of a maintenance and Setup keeps the whole server offline. Any other request is the site's choice."""
    requests = registry.get(SERVER_WIDE_OFFLINE, {})
    return [name for name in (MAINTENANCE_REQUESTER, SETUP_REQUESTER) if requests.get(name) == INACTIVE]


def requests_to_withdraw(registry: ComponentStates) -> list[tuple[str, str]]:
    """Return component and requester of each request that a maintenance or Setup has left."""
    return [
        (component, requester)
        for component, requests in registry.items()
        for requester in restrictions(requests)
        if is_withdrawn_on_return(component, requester)
    ]
