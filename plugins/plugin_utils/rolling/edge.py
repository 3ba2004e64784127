# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The turns of Edge Transport servers, and what a plan says about them.

They depend on no other server, and no server depends on them [V, Microsoft's posts on updates: any time]. Servers of
the same site are updated one after the other, so that one of them always takes incoming mail. If each site has only
one, these stand in for each other, and are updated one after the other, too. Only a subscription shows the site. A
server without one may stand in for any other.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from ..formats.host import DirectoryServer
from ..updates.kinds import kind_of
from .data_format import Turn
from .draft import Draft
from .model import Host, Model
from .waves import assign_wave


def apart(
    model: Model, turns: Sequence[Turn], directory: Mapping[str, DirectoryServer]
) -> tuple[list[Turn], list[list[Turn]]]:
    """Return the turns of other servers, and those of Edge Transport servers in rows that can run in parallel.

    Each site with several of them has a row. All servers that are the only one of their site share a row. A server that
    an earlier run has left in maintenance comes first, because it takes no mail. directory: includes servers outside of
    the run.
    """
    sites = _sites(model, directory)
    of_run = [host.site for host in model.hosts.values() if host.edge]
    rows: dict[str, list[Turn]] = {}
    for turn in sorted(turns, key=lambda turn: not model.hosts[turn["host"]].own_unfinished):
        host = model.hosts[turn["host"]]
        if host.edge:
            several = all(of_run) and list(sites.values()).count(host.site) > 1
            rows.setdefault(str(host.site) if several else "", []).append(turn)
    return [turn for turn in turns if not model.hosts[turn["host"]].edge], [rows[site] for site in sorted(rows)]


def _sites(model: Model, directory: Mapping[str, DirectoryServer]) -> dict[str, str | None]:
    """Return every known Edge Transport server with its site, including those outside of the run."""
    sites = {host.computer: host.site for host in model.hosts.values() if host.edge}
    return sites | {name: entry["site"] for name, entry in directory.items() if entry["role"] == "edge"}


def place(rows: Sequence[Sequence[Turn]], others: Sequence[Turn], begin: int, *, canary: bool) -> None:
    """Set the wave of each turn, in parallel with other servers and without taking one of their lanes.

    others: turns that have their wave. begin: the first wave after the front-ends. A canary has its wave for itself. If
    there is no other server, the first Edge Transport server is the canary.
    """
    alone = [turn["wave"] for turn in others if turn["canary"]]
    first = max([begin, *(wave + 1 for wave in alone)])
    for number, row in enumerate(rows):
        for place_in_row, turn in enumerate(row):
            turn["canary"] = canary and not others and number == place_in_row == 0 and turn["install"]
            assign_wave(
                turn, first + place_in_row, "one-away" if place_in_row else "canary" if first > begin else "front-ends"
            )
        if canary and not others and number == 0:
            # The other sites wait for the result of the canary.
            first += 1


def mention_alone(draft: Draft, turns: Mapping[str, Turn], directory: Mapping[str, DirectoryServer]) -> None:
    """Add a notice if no other server takes incoming mail while one is updated."""
    known = _sites(draft.model, directory)
    for host in (host for host in draft.model.hosts.values() if host.edge):
        if host.name not in turns or not turns[host.name]["install"]:
            continue
        own, others = known[host.computer], [name for name in known if name != host.computer]
        if any(known[name] == own or not (known[name] and own) for name in others):
            continue
        waits = "inbound mail queues at the senders, who retry for several days."
        if others:
            waits = f"{' and '.join(sorted(others))} must accept its mail (MX records); otherwise {waits}"
        draft.notices.append(
            f"{host.name} is the only known Edge Transport server{_of_site(host)}: while it is updated, {waits}"
        )


def due(draft: Draft, host: Host, working: Sequence[str]) -> list[str]:
    """Return what an operator has to do after a cumulative update.

    The organisation shows the version that the server had when it was subscribed [V, Microsoft's support pages].
    """
    if not host.edge or not any(kind_of(draft.updates.by_id[key]).whole for key in host.chain):
        return []
    return [
        f"{host.name}: renew the Edge subscription (New-EdgeSubscription). Until then the organization shows the "
        "server's previous version."
    ]


def _of_site(host: Host) -> str:
    return f" for the site {host.site}" if host.site else ""
