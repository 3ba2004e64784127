# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Selects the servers that a run locks: those that it takes out of service, and all that stand in for them meanwhile.

So two runs that would need the same server notice each other, whatever part of the inventory each of them is for.
"""

from collections.abc import Collection, Iterable, Mapping
from itertools import product

from ..formats.dag import MemberFacts
from ..formats.estate import Estate, directory_servers
from ..formats.host import DirectoryServer, no_exchange, no_facts
from ..formats.incoming import read_as
from ..rolling.data_format import Plan
from ..updates.procedures import PROCEDURES
from ..wording.servers import Server, short

Place = tuple[str, str]
"""Where servers stand in for each other: a kind, such as ``dag``, ``cluster``, ``set`` or ``site``, and a name."""


def affected_hosts(plan: Plan) -> list[str]:
    """Return the hosts on which a plan has steps, or none if it changes nothing."""
    return list(dict.fromkeys(step["host"] for step in plan["steps"])) if plan["changes"] else []


def servers_to_lock(hosts: Iterable[str], estate: Estate, waves: Collection[Iterable[str]] = ()) -> list[str]:
    """Return these hosts and those that stand in for them, in an order that is the same for every run.

    estate: the input of the planner (``hosts``, ``dags``, ``directory``), with ``absent`` and ``absent_sets``: hosts of
    the inventory outside of the run, and their load-balanced pools. waves: hosts that are updated at the same time.
    """
    computer_of = computer_names(estate)
    places_of = {host: _places_of(host, name, estate) for host, name in computer_of.items()}
    updated_hosts = {host for host in hosts if host in computer_of}
    affected_places: set[Place] = set()
    for host in updated_hosts:
        affected_places |= places_of[host] | _witnessed_dags(computer_of[host], estate)
    affected_places -= _always_served_sites(places_of, waves)
    stand_ins = {host for host in computer_of if places_of[host] & affected_places}
    return sorted(updated_hosts | stand_ins, key=lambda host: (computer_of[host], host))


def computer_names(estate: Estate) -> dict[str, str]:
    """Return host -> its computer name, for the hosts of the run and those outside of it."""
    absent_exchange = estate.get("absent_exchange") or {}
    servers = [Server.of(host, facts) for host, facts in estate["hosts"].items()]
    servers += [Server(host, absent_exchange.get(host, {}).get("computer_name")) for host in estate["absent"]]
    return {server.name: server.computer for server in servers}


def _places_of(host: str, computer: str, estate: Estate) -> set[Place]:
    """Return the DAGs, clusters, pools and sites in which other servers take over from a server."""
    facts = estate["hosts"].get(host) or no_facts()
    entry = directory_servers(estate).get(computer) or read_as(DirectoryServer, {}, computer)
    pool = (facts["rotation"] or {}).get("set") or estate["absent_sets"].get(host)
    exchange = facts.get("exchange") or no_exchange()
    role = exchange["role"] or entry["role"]

    dags = estate["dags"]
    member: MemberFacts = next(
        (dag["members"][computer] for dag in dags.values() if computer in dag["members"]), MemberFacts()
    )
    own_dags = {dag_name for dag_name, dag in dags.items() if computer in dag["members"]}
    if entry["dag"]:
        own_dags.add(entry["dag"])

    places = {("dag", str(dag_name)) for dag_name in own_dags}
    places |= {("cluster", cluster) for cluster, nodes in _nodes_by_cluster(estate).items() if computer in nodes}
    if pool:
        places.add(("set", str(pool)))

    if role == "client_access":
        places.add((role, str(entry["site"] or "")))
    elif role == "edge":
        # Only a subscription shows the site. If each site has only one server, all of them stand in for each other.
        places.add((role, ""))
    elif own_dags or (role == "mailbox" and PROCEDURES[str(exchange["product"] or entry["product"])].member_role):
        # Servers without a DAG, or alone in theirs, are updated one after the other across all sites.
        is_only_member = any(len(dags[dag_name]["members"]) == 1 for dag_name in own_dags if dag_name in dags)
        if is_only_member or not own_dags:
            places.add(("alone", ""))
        site = member.get("site") or entry["site"]
        # A dead member does not serve its site.
        if site and not (member.get("dead") and member.get("node") == "down"):
            places.add(("site", str(site)))
    return places


def _always_served_sites(places: Mapping[str, set[Place]], waves: Collection[Iterable[str]]) -> set[Place]:
    """Return the sites where a Mailbox server serves whatever other runs do, so that no run has to wait there.

    Such a site has several servers of the same DAG, or several without one. Only one run at a time has these, and
    updates them one after the other. If this run takes all of them in the same wave, the other servers of the site have
    to stay in service.
    """
    hosts_by_site_and_unit: dict[tuple[Place, Place], set[str]] = {}
    for host, host_places in places.items():
        sites = [(kind, name) for kind, name in host_places if kind == "site"]
        units = [(kind, name) for kind, name in host_places if kind in ("dag", "alone")]
        for site_and_unit in product(sites, units):
            hosts_by_site_and_unit.setdefault(site_and_unit, set()).add(host)
    redundant_sites = set()
    emptied_sites = set()
    for (site, unused), hosts in hosts_by_site_and_unit.items():
        if len(hosts) > 1:
            redundant_sites.add(site)
            if any(hosts <= set(wave) for wave in waves):
                emptied_sites.add(site)
    return redundant_sites - emptied_sites


def _witnessed_dags(computer: str, estate: Estate) -> set[Place]:
    """Return the DAGs whose witness server this is. It must not be unavailable together with a member."""
    return {("dag", dag_name) for dag_name, dag in estate["dags"].items() if short(dag["witness"]) == computer}


def _nodes_by_cluster(estate: Estate) -> dict[str, set[str]]:
    """Return the nodes of each cluster of Exchange 2003 and earlier, by their computer names."""
    clusters: dict[str, set[str]] = {}
    for facts in estate["hosts"].values():
        cluster = facts["cluster"]
        if cluster and cluster["name"]:
            clusters.setdefault(str(cluster["name"]), set()).update(str(node).upper() for node in cluster["nodes"])
    return clusters
