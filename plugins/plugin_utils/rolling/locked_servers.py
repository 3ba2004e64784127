# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Selects the servers that a run locks: those that it takes out of service, and all that stand in for them meanwhile.

So two runs that would need the same server notice each other, whatever part of the inventory each of them is for.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from itertools import product

from ..formats.dag import MemberFacts
from ..formats.estate import Estate, directory_servers
from ..formats.host import DirectoryServer, Exchange, HostFacts, no_exchange, no_facts
from ..formats.incoming import read_as
from ..updates.procedures import PROCEDURES
from .data_format import Plan
from .front_ends import short_name

Place = tuple[str, str]


def affected_hosts(plan: Plan) -> list[str]:
    """Return the hosts on which a plan has steps, or none if it changes nothing."""
    return list(dict.fromkeys(step["host"] for step in plan["steps"])) if plan["changes"] else []


def servers_to_lock(working: Iterable[str], estate: Estate, waves: Collection[Iterable[str]] = ()) -> list[str]:
    """Return these hosts and those that stand in for them, in an order that is the same for every run.

    estate: the input of the planner (``hosts``, ``dags``, ``directory``), with ``absent`` and ``absent_sets``: hosts of
    the inventory outside of the run, and their load-balanced sets. waves: hosts that are updated at the same time.
    """
    hosts = estate["hosts"]
    names = {host: _computer(host, hosts) for host in [*hosts, *estate["absent"]]}
    places = {host: _places(host, name, estate) for host, name in names.items()}
    taken = {host for host in working if host in names}
    touched = {place for host in taken for place in places[host] | _witnessed_groups(names[host], estate)}
    touched -= _always_served(places, waves)
    return sorted(taken | {host for host in names if places[host] & touched}, key=lambda host: (names[host], host))


def _computer(host: str, hosts: Mapping[str, HostFacts]) -> str:
    return short_name(str(_exchange(host, hosts)["computer_name"] or host))


def _exchange(host: str, hosts: Mapping[str, HostFacts]) -> Exchange:
    return hosts[host]["exchange"] if host in hosts and "exchange" in hosts[host] else no_exchange()


def _places(host: str, name: str, estate: Estate) -> set[Place]:
    """Return the groups, clusters, sets and sites in which other servers take over from a server."""
    seen = estate["hosts"].get(host) or no_facts()
    entry = directory_servers(estate).get(name) or read_as(DirectoryServer, {}, name)
    balanced = (seen["rotation"] or {}).get("set") or estate["absent_sets"].get(host)
    exchange = _exchange(host, estate["hosts"])
    role, dags = exchange["role"] or entry["role"], estate["dags"]
    member: MemberFacts = next((dag["members"][name] for dag in dags.values() if name in dag["members"]), MemberFacts())
    own = {group for group, dag in dags.items() if name in dag["members"]} | {*filter(None, [entry["dag"]])}
    places = {("dag", str(group)) for group in own}
    places |= {("cluster", cluster) for cluster, nodes in _clusters(estate).items() if name in nodes}
    if balanced:
        places.add(("set", str(balanced)))
    if role == "client_access":
        places.add((role, str(entry["site"] or "")))
    elif role == "edge":
        # Only a subscription shows the site. If each site has only one server, all of them stand in for each other.
        places.add((role, ""))
    elif own or (role == "mailbox" and PROCEDURES[str(exchange["product"] or entry["product"])].member):
        # Servers without a group, or alone in theirs, are updated one after the other across all sites.
        alone = [group for group in own if group in dags and len(dags[group]["members"]) == 1]
        places |= {("alone", "")} if alone or not own else set()
        site = member.get("site") or entry["site"]
        # A dead member does not serve its site.
        if site and not (member.get("dead") and member.get("node") == "down"):
            places.add(("site", str(site)))
    return places


def _always_served(places: Mapping[str, set[Place]], waves: Collection[Iterable[str]]) -> set[Place]:
    """Return the sites where a Mailbox server serves whatever other runs do, so that no run has to wait there.

    Such a site has several servers of the same group, or several without one. Only one run at a time has these, and
    updates them one after the other. If this run takes all of them in the same wave, the other servers of the site have
    to stay in service.
    """
    several: dict[tuple[Place, Place], set[str]] = {}
    for host, own in places.items():
        for site, unit in product(own, own):
            if site[0] == "site" and unit[0] in ("dag", "alone"):
                several.setdefault((site, unit), set()).add(host)
    several = {key: hosts for key, hosts in several.items() if len(hosts) > 1}
    emptied = {site for (site, unused), hosts in several.items() if any(hosts <= {*wave} for wave in waves)}
    return {site for site, unused in several} - emptied


def _witnessed_groups(name: str, estate: Estate) -> set[Place]:
    """Return the groups whose witness server this is. It must not be away together with a member."""
    return {("dag", group) for group, dag in estate["dags"].items() if short_name(str(dag["witness"] or "")) == name}


def _clusters(estate: Estate) -> dict[str, set[str]]:
    """Return the nodes of each cluster of Exchange 2003 and earlier, by their computer names."""
    clusters: dict[str, set[str]] = {}
    for seen in estate["hosts"].values():
        cluster = seen["cluster"]
        if cluster and cluster["name"]:
            clusters.setdefault(str(cluster["name"]), set()).update(str(node).upper() for node in cluster["nodes"])
    return clusters
