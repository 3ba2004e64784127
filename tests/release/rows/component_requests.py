# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Requests for components that a site keeps, or that Setup has left. Only an offline Edge server is refused for one."""

from typing import Any

from ansible_collections.mailops.exchange.tests.release.comparison import USUAL, Command, Row
from ansible_collections.mailops.exchange.tests.support.estates.for_guards import PAIR, SERVER, SINGLE

READY = {"ready": USUAL["ready"]}


def beside(estate: dict[str, Any], component: str, requester: str, state: str, **ex2: str) -> dict[str, Any]:
    """Return an estate in which ex1 needs the update, and ex2 has the update and one request."""
    partner = {**SERVER, "build": "15.2.2562.56", "components": {component: {requester: state}}, **ex2}
    return {**estate, "hosts": {"ex1": SERVER, "ex2": partner}}


ROWS = {
    "limit_beside_a_draining_server": Row(
        beside(SINGLE, "HubTransport", "Maintenance", "Draining"), commands={"ready": Command("ready", limit=["ex1"])}
    ),
    "transport_of_a_member_is_sidelined": Row(beside(PAIR, "HubTransport", "Sidelined", "Inactive"), commands=READY),
    "an_offline_edge_server_is_not_due": Row(
        beside(SINGLE, "ServerWideOffline", "Functional", "Inactive", role="edge")
    ),
}
