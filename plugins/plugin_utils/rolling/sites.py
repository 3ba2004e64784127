# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The order of servers with Exchange 2013 and later, as far as it follows from their sites and load balancers.

Client Access servers of Exchange 2013 come after the Mailbox servers of their site, to which they pass requests on [V,
the vendor's partners]. Servers that cover for each other are updated one at a time, so that the others serve. In
each site one Mailbox server always serves, whatever the load balancer is. No operator has to define a pool for that.
"""

from collections.abc import Container, Iterable, Mapping, Sequence
from dataclasses import replace

from ..dag.state import Dag
from ..formats.estate import Estate
from ..formats.host import DirectoryServer
from ..updates.procedures import PROCEDURES
from .data_format import Turn
from .front_ends import pools_updated_one_by_one
from .model import Host, Model
from .options import MOST


def mark_internet_facing_sites(hosts: Mapping[str, Host]) -> dict[str, Host]:
    """Return the hosts, with all servers of a site marked as reached from the internet if one of them is."""
    internet_facing_sites = {host.site for host in hosts.values() if host.internet_facing} - {None}
    marked = dict(hosts)
    for name, host in hosts.items():
        if host.site in internet_facing_sites and not host.edge:
            marked[name] = replace(host, internet_facing=True)
    return marked


def read_sites(
    hosts: Mapping[str, Host], dags: Mapping[str, Dag], directory: Mapping[str, DirectoryServer]
) -> dict[str, frozenset[str]]:
    """Return site -> hosts that are its Mailbox servers, for sites that no server outside of the run serves."""
    served_from_outside = {*_serving_elsewhere(hosts, dags, directory).values()}
    servers: dict[str, set[str]] = {}
    for host in hosts.values():
        if is_mailbox_server(host) and host.site and host.site not in served_from_outside:
            servers.setdefault(host.site, set()).add(host.name)
    return {site: frozenset(names) for site, names in servers.items()}


def redundant_servers_for_routing(model: Model, estate: Estate) -> list[frozenset[str]]:
    """Return sets of Mailbox servers of which one has to stay in service while several sites are updated at once.

    These are all servers of the organisation (one has to run the cmdlets, and to take over messages), those of each
    site, of sites that are reached from the internet, of hub sites, and the sources of each Send connector. Outside of
    the run only DAG members that are known to be in service count, because the directory also lists dead servers.
    """
    routes = estate["routes"]
    hosts = {host.computer: host for host in model.hosts.values() if is_mailbox_server(host)}
    site_of_server = _serving_elsewhere(model.hosts, model.dags, {}) | {name: host.site for name, host in hosts.items()}
    internet_facing_sites = {host.site for host in hosts.values() if host.internet_facing}

    def servers_in(site_names: Container[str | None]) -> set[str]:
        return {name for name, site in site_of_server.items() if site in site_names}

    server_sets = [set(site_of_server)]
    server_sets += [servers_in({site}) for site in sorted({site for site in site_of_server.values() if site})]
    server_sets += [servers_in(internet_facing_sites), servers_in(routes["hub_sites"])]
    server_sets += [set(site_of_server) & set(sources) for sources in routes["send_connectors"].values()]
    # A set with a server outside of the run always has one in service.
    sets_in_run = [computers for computers in server_sets if computers and computers <= hosts.keys()]
    return [frozenset(hosts[computer].name for computer in computers) for computers in sets_in_run]


def is_mailbox_server(host: Host) -> bool:
    """Return whether a host is a Mailbox server of Exchange 2013 or later."""
    return bool(PROCEDURES[host.product].member_role) and not (host.client_access or host.edge or host.tools_only)


def _serving_elsewhere(
    hosts: Mapping[str, Host], dags: Mapping[str, Dag], directory: Mapping[str, DirectoryServer]
) -> dict[str, str | None]:
    """Return the Mailbox servers outside of the run by their computer names, with their sites."""
    site_of = {name: entry["site"] for name, entry in directory.items() if entry["role"] == "mailbox"}
    not_serving = {host.computer for host in hosts.values()}
    for dag in dags.values():
        site_of |= {name: member.site for name, member in dag.members.items()}
        not_serving |= {name for name, member in dag.members.items() if member.why_unavailable}
    return {name: site for name, site in site_of.items() if name not in not_serving}


def rows_by_site(turns: Sequence[Turn], hosts: Mapping[str, Host], at_once: int | str) -> list[list[Turn]]:
    """Return the turns of single servers in rows that can run in parallel, with each site in one row.

    at_once: the largest number of rows, or ``most``. Each row has the turns in the given order. If the site of a server
    is unknown, all of them share a row, because any other server may be in that site. The members of a DAG of which
    only one serves follow each other, too, wherever they are.
    """
    site_of_unit: dict[str, str | None] = {}
    hosts_by_site: dict[str | None, list[str]] = {}
    for turn in turns:
        site = site_of_unit.setdefault(turn["cluster"] or turn["host"], hosts[turn["host"]].site)
        hosts_by_site.setdefault(site, []).append(turn["host"])
    if None in hosts_by_site:
        row_count = 1
    elif at_once == MOST:
        row_count = len(hosts_by_site)
    else:
        row_count = min(int(at_once), len(hosts_by_site))
    rows: list[list[str]] = [[] for unused in range(row_count)]
    for names in sorted(hosts_by_site.values(), key=len, reverse=True):
        shortest_row = min(rows, key=len)
        shortest_row.extend(names)
    return [[turn for turn in turns if turn["host"] in row] for row in rows]


def pairs_to_separate(redundant_servers: Iterable[frozenset[str]], turns: Iterable[Turn]) -> list[tuple[str, str]]:
    """Return two servers of each set whose servers would all be updated in the same wave. They must not share one.

    The two belong to different DAGs, because a DAG keeps some of its own members in service.
    """
    turn_of_host = {turn["host"]: turn for turn in turns}
    pairs = []
    for hosts in redundant_servers:
        if not hosts <= turn_of_host.keys():
            continue
        first, *others = [turn_of_host[host] for host in sorted(hosts)]
        if any(other["wave"] != first["wave"] for other in others):
            continue
        for other in others:
            if not first["cluster"] or other["cluster"] != first["cluster"]:
                pairs.append((first["host"], other["host"]))
                break
    return pairs


def split_client_access_units(model: Model, turns: Iterable[Turn]) -> tuple[list[Turn], list[list[Turn]]]:
    """Return the turns of other single servers, and the units of Client Access servers.

    A unit has the servers of a load-balanced pool, or else of a site. All servers that are the only one of their site
    share a unit, because at best they cover for each other. Among them, those of sites reached from the internet
    have their own.
    """
    other_turns = []
    units: dict[tuple[str, object], list[Turn]] = {}
    client_access_sites = [host.site for host in model.hosts.values() if host.client_access]
    for turn in turns:
        host = model.hosts[turn["host"]]
        if host.client_access:
            unit: tuple[str, object]
            if host.pool:
                unit = ("set", host.pool)
            elif host.site is not None and client_access_sites.count(host.site) == 1:
                unit = ("alone", host.internet_facing)
            else:
                unit = ("site", host.site)
            units.setdefault(unit, []).append(turn)
        else:
            other_turns.append(turn)
    return other_turns, list(units.values())


def internet_facing_hosts(model: Model, turns: Sequence[Turn]) -> set[str]:
    """Return the hosts with a turn in a site that is reached from the internet. They come before the others.

    A Client Access server is left out if a Mailbox server that has to wait may be in its site, because the site of one
    of them is unknown.
    """
    hosts = [model.hosts[turn["host"]] for turn in turns]
    later_mailbox_servers = [host for host in hosts if not host.internet_facing and not host.client_access]
    names = set()
    for host in hosts:
        has_to_wait = host.client_access and any(None in (host.site, other.site) for other in later_mailbox_servers)
        if host.internet_facing and not has_to_wait:
            names.add(host.name)
    return names


def other_members_of_serial_pools(model: Model, turns: Sequence[Turn]) -> dict[str, set[str]]:
    """Return host -> the other members of its load-balanced pool, if they are updated one at a time."""
    serial_pools = pools_updated_one_by_one(model.hosts.values())
    members_by_pool: dict[str, set[str]] = {}
    for turn in turns:
        if turn["set"] in serial_pools:
            members_by_pool.setdefault(turn["set"], set()).add(turn["host"])
    return {host: hosts - {host} for hosts in members_by_pool.values() for host in hosts if len(hosts) > 1}
