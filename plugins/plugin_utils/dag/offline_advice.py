# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Advice for a server whose components somebody other than a run has taken offline."""

from ..formats.components import (
    HUB_TRANSPORT,
    INACTIVE,
    SERVER_WIDE_OFFLINE,
    ComponentStates,
    offline_requesters,
    requests_to_withdraw,
    restrictions,
)
from ..formats.host import OfflineBySetup
from .manual_commands import end_maintenance_commands

_WHILE_UNFINISHED = {
    "running": "An installer is still running there. Wait until it has ended.",
    "broken_off": "Its installation has broken off. Resume it, because Exchange does not work until it is complete.",
}


def how_to_bring_online(name: str, registry: ComponentStates, by_setup: OfflineBySetup | None) -> str:
    """Return the remedy for a server that a maintenance or Setup keeps offline. An unfinished one gets no command."""
    if by_setup and by_setup["setup"] != "ended":
        return _WHILE_UNFINISHED[by_setup["setup"]]
    commands = end_maintenance_commands(name, requests=requests_to_withdraw(registry))
    return f"Unless somebody is working on it, run in its own Exchange Management Shell: {'; '.join(commands)}."


def describe_other_requests(name: str, registry: ComponentStates) -> str:
    """Return a follow-up task for requests that stop mail, and may be the site's choice. It is empty without any."""
    requests = {
        (SERVER_WIDE_OFFLINE, requester): state
        for requester, state in registry.get(SERVER_WIDE_OFFLINE, {}).items()
        if state == INACTIVE and requester not in offline_requesters(registry)
    }
    for requester, state in restrictions(registry.get(HUB_TRANSPORT, {})).items():
        requests[HUB_TRANSPORT, requester] = state
    if not requests:
        return ""
    found = ", and ".join(
        f"{component} is {state} by request of {requester}" for (component, requester), state in requests.items()
    )
    return f"{found}. Unless that is intended: {'; '.join(end_maintenance_commands(name, requests=requests))}."
