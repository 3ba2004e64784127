# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The order of servers with Exchange 2013 and later, as far as it follows from their sites and load balancers.

Client Access servers of Exchange 2013 come after the Mailbox servers of their site, to which they pass requests on [V,
the vendor's partners]. Servers that stand in for each other are updated one at a time, so that the others serve. In
each site one Mailbox server always serves, whatever the load balancer is. No operator has to define a set for that.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace

from ..dag.state import Dag
from ..formats.estate import Estate
from ..formats.host import DirectoryServer
from ..updates.procedures import PROCEDURES
from .data_format import Turn
from .front_ends import sets_apart
from .model import Host, Model
from .options import MOST


def share_sites(hosts: Mapping[str, Host]) -> dict[str, Host]:
    """Return the hosts, with all servers of a site marked as reached from the internet if one of them is."""
    outer = {host.site for host in hosts.values() if host.outer} - {None}
    return {
        name: replace(host, outer=host.outer or (host.site in outer and not host.edge)) for name, host in hosts.items()
    }


def read_sites(
    hosts: Mapping[str, Host], dags: Mapping[str, Dag], directory: Mapping[str, DirectoryServer]
) -> dict[str, frozenset[str]]:
    """Return site -> hosts that are its Mailbox servers, for sites that no server outside of the run serves."""
    served = {*_serving_elsewhere(hosts, dags, directory).values()}
    servers: dict[str, set[str]] = {}
    for host in hosts.values():
        if is_mailbox_server(host) and host.site and host.site not in served:
            servers.setdefault(host.site, set()).add(host.name)
    return {site: frozenset(names) for site, names in servers.items()}


def read_routes(model: Model, estate: Estate) -> list[frozenset[str]]:
    """Return sets of Mailbox servers of which one has to stay in service while several sites are updated at once.

    These are all servers of the organisation (one has to run the cmdlets, and to take over messages), those of each
    site, of sites that are reached from the internet, of hub sites, and the sources of each Send connector. Outside of
    the run only DAG members that are known to be in service count, because the directory also lists dead servers.
    """
    routes = estate["routes"]
    hosts = {host.computer: host for host in model.hosts.values() if is_mailbox_server(host)}
    sites = _serving_elsewhere(model.hosts, model.dags, {}) | {name: host.site for name, host in hosts.items()}
    outer = {host.site for host in hosts.values() if host.outer}
    alternates = [
        {*sites},
        *({name for name, site in sites.items() if site == own} for own in sorted({*filter(None, sites.values())})),
        *({name for name, site in sites.items() if site in some} for some in (outer, routes["hub_sites"])),
        *({*sites} & {*sources} for sources in routes["send_connectors"].values()),
    ]
    return [frozenset(hosts[name].name for name in names) for names in alternates if names and names <= hosts.keys()]


def is_mailbox_server(host: Host) -> bool:
    """Return whether a host is a Mailbox server of Exchange 2013 or later."""
    return bool(PROCEDURES[host.product].member) and not (host.client_access or host.edge or host.tools)


def _serving_elsewhere(
    hosts: Mapping[str, Host], dags: Mapping[str, Dag], directory: Mapping[str, DirectoryServer]
) -> dict[str, str | None]:
    """Return the Mailbox servers outside of the run by their computer names, with their sites."""
    site_of = {name: entry["site"] for name, entry in directory.items() if entry["role"] == "mailbox"}
    others = {host.computer for host in hosts.values()}
    for dag in dags.values():
        site_of |= {name: member.site for name, member in dag.members.items()}
        others |= {name for name, member in dag.members.items() if member.away}
    return {name: site for name, site in site_of.items() if name not in others}


def in_parallel(turns: Sequence[Turn], hosts: Mapping[str, Host], at_once: int | str) -> list[list[Turn]]:
    """Return the turns of single servers in rows that can run in parallel, with each site in one row.

    at_once: the largest number of rows, or ``most``. Each row has the turns in the given order. If the site of a server
    is unknown, all of them share a row, because any other server may be in that site. The members of a group of which
    only one serves follow each other, too, wherever they are.
    """
    of_unit: dict[str, str | None] = {}
    sites: dict[str | None, list[str]] = {}
    for turn in turns:
        site = of_unit.setdefault(turn["cluster"] or turn["host"], hosts[turn["host"]].site)
        sites.setdefault(site, []).append(turn["host"])
    number = 1 if None in sites else len(sites) if at_once == MOST else min(int(at_once), len(sites))
    rows: list[list[str]] = [[] for unused in range(number)]
    for names in sorted(sites.values(), key=len, reverse=True):
        min(rows, key=len).extend(names)
    return [[turn for turn in turns if turn["host"] in row] for row in rows]


def unserved_pairs(alternates: Iterable[frozenset[str]], turns: Iterable[Turn]) -> list[tuple[str, str]]:
    """Return two servers of each set whose servers would all be updated in the same wave. They must not share one.

    The two belong to different groups, because a group keeps some of its own members in service (``dags.turns``).
    """
    of_host = {turn["host"]: turn for turn in turns}
    pairs = []
    for hosts in alternates:
        if not hosts <= of_host.keys():
            continue
        first, *others = [of_host[host] for host in sorted(hosts)]
        if all(other["wave"] == first["wave"] for other in others):
            apart = (other["host"] for other in others if not first["cluster"] or other["cluster"] != first["cluster"])
            pairs += [(first["host"], other) for other in apart][:1]
    return pairs


def last_units(model: Model, turns: Iterable[Turn]) -> tuple[list[Turn], list[list[Turn]]]:
    """Return the turns of other single servers, and the units of Client Access servers.

    A unit has the servers of a load-balanced set, or else of a site. All servers that are the only one of their site
    share a unit, because at best they stand in for each other. Among them, those of sites reached from the internet
    have their own.
    """
    others, units = [], dict[tuple[str, object], list[Turn]]()
    sites = [host.site for host in model.hosts.values() if host.client_access]
    for turn in turns:
        host = model.hosts[turn["host"]]
        if host.client_access:
            single = host.site is not None and sites.count(host.site) == 1
            place = ("alone", host.outer) if single else ("site", host.site)
            units.setdefault(("set", host.balanced) if host.balanced else place, []).append(turn)
        else:
            others.append(turn)
    return others, list(units.values())


def internet_facing_hosts(model: Model, turns: Sequence[Turn]) -> set[str]:
    """Return the hosts with a turn in a site that is reached from the internet. They come before the others.

    A Client Access server is left out if a Mailbox server that has to wait may be in its site, because the site of one
    of them is unknown.
    """
    hosts = [model.hosts[turn["host"]] for turn in turns]
    inner = [host for host in hosts if not host.outer and not host.client_access]
    return {
        host.name
        for host in hosts
        if host.outer and not (host.client_access and any(None in (host.site, other.site) for other in inner))
    }


def alternating_members(model: Model, turns: Sequence[Turn]) -> dict[str, set[str]]:
    """Return host -> the other members of its load-balanced set, if they are updated one at a time."""
    apart = sets_apart(model.hosts.values())
    sets: dict[str, set[str]] = {}
    for turn in turns:
        if turn["set"] in apart:
            sets.setdefault(turn["set"], set()).add(turn["host"])
    return {host: hosts - {host} for hosts in sets.values() for host in hosts if len(hosts) > 1}
