# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The effect of a plan's order on clients and incoming mail. This changes neither the order nor the digests."""

from collections.abc import Sequence

from ..dag.client_cover import after_return, client_outages, find_partners, merge_outages
from ..formats.clients import ClientOutage, ClientServer, PlannedClients
from .data_format import Plan


def plan_clients(plan: Plan, found: Sequence[ClientServer]) -> PlannedClients:
    """Return the servers for the guard, and what users miss in each wave if the servers stay as they were found."""
    in_maintenance = {step["host"] for step in plan["steps"] if step["step"] == "end_maintenance"}
    servers = [after_return(server) if server["host"] in in_maintenance else server for server in found]
    outages: list[ClientOutage] = []
    to_read_again = {}
    for wave in plan["waves"]:
        leaving = in_maintenance.intersection(wave)
        for server in (server for server in servers if server["host"] in leaving):
            partners = find_partners(server, servers)
            outages += client_outages(server, partners, leaving)
            staying = [partner for partner in partners if partner["host"] not in leaving]
            if staying:
                in_run = [other for other in (*staying, server) if other.get("in_run")]
                to_read_again[str(server["host"])] = [str(other["host"]) for other in in_run]
    return {"servers": servers, "outages": merge_outages(outages), "to_read_again": to_read_again}
