# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The times in which no server serves a client protocol or incoming mail, although the servers have partners."""

from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from ..dag.client_cover import describe_services, merge_outages
from ..formats.clients import ClientOutage
from ..rolling.data_format import Plan
from .service_gaps import Gap, common_gaps


class ClientGaps(NamedTuple):
    """The services that users miss, and the times."""

    outage: ClientOutage
    gaps: list[Gap]

    @property
    def name(self) -> str:
        """The services and their last servers, in words."""
        words = describe_services(self.outage["services"])
        return f"{words[:1].upper()}{words[1:]} (only on {', '.join(self.outage['hosts'])})"


def client_gaps(
    plan: Plan, gaps_by_host: Mapping[str, Sequence[Gap]], uncovered_by_host: Mapping[str, Sequence[ClientOutage]]
) -> Iterator[ClientGaps]:
    """Yield the outages that these gaps of servers cause.

    uncovered_by_host: the outages that a run has found right before a host left service. They replace the plan's.
    """
    planned = plan["clients"]["outages"] if "clients" in plan else []
    outages = [outage for outage in planned if uncovered_by_host.keys().isdisjoint(outage["hosts"])]
    outages += [outage for of_host in uncovered_by_host.values() for outage in of_host]
    for outage in merge_outages(outages):
        if gaps := common_gaps([gaps_by_host.get(host, []) for host in outage["hosts"]]):
            yield ClientGaps(outage, gaps)
