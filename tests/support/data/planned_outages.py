# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The planner's results for the cases of the exhaustive search, to compare them with the fewest outages."""

from collections.abc import Iterable
from typing import Any

from ansible_collections.mailops.exchange.plugins.plugin_utils.rolling.model import Cluster, Group, Host, Model
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.rolling.clusters.routes import (
    NoRoute,
    find_route,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.levels import Level
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.problems import NoPlan
from ansible_collections.mailops.exchange.tests.support.data.defaults import make_plan
from ansible_collections.mailops.exchange.tests.support.data.least_outages import (
    Case,
    alone,
    estate_of,
    fewest,
    names_of,
    walked,
)
from ansible_collections.mailops.exchange.tests.support.data.planner_world import FOR_SP2, SP2

OPTIONS = {"failover_test": "none"}
BEFORE = Level(1, 7226, frozenset())
AFTER = Level(2, 7638, frozenset())


def planned(case: Case, update: dict[str, Any], turned: int, limit: int = 0) -> int | None:
    """Return how many outages the plan causes before the finish, or None if there is no plan.

    The plan must announce the same number.
    """
    estate = estate_of(case, turned, update["product"])
    if update["kind"] == "hotfix":
        # The virtual servers have the service pack of the nodes, whichever nodes are updated.
        for entry in [*estate["directory"]["servers"].values(), *(row["exchange"] for row in estate["hosts"].values())]:
            entry.update(service_pack=2, build=7638)
    try:
        plan = make_plan(estate, [update], {**OPTIONS, "max_virtual_servers": limit})
    except NoPlan as refusal:
        assert refusal.problems
        return None
    outages = walked(case, plan, names_of(case[0], turned), hotfix=update["kind"] == "hotfix")
    assert outages == sum(outage["roll"]["times"] for outage in plan["outages"].values())
    return outages


def way(case: Case, homes: tuple[int, ...]) -> tuple[int, int] | None:
    """Return how many moves the planner's route has, and how many virtual servers are then away from home.

    The result is None if there is no route.
    """
    nodes, ready, servers = case
    names = [f"N{node}" for node in range(nodes)]
    hosts, groups = {}, {}
    for node, name in enumerate(names):
        level, chain = (AFTER, ()) if node < ready else (BEFORE, ("sp2",))
        hosts[name] = Host(name, name, "2003", level, chain, node >= ready, cluster="mail", node=name)

    for index, (owner, possible) in enumerate(servers):
        name, done = f"EVS{index}", owner < ready
        nodes_of = tuple(names[node] for node in range(nodes) if possible >> node & 1)
        pack = 2 if done else 1
        groups[name] = Group(
            name,
            names[owner],
            "online",
            virtual_server=True,
            possible_owners=nodes_of,
            service_pack=pack,
            version_known=True,
            upgraded=done,
        )

    found = {group.name: group.owner for group in groups.values()}
    hosts_of = dict(zip(names, names, strict=True))
    model = Model(
        hosts,
        {"mail": Cluster("mail", hosts_of, frozenset(names), groups, found, one_virtual_server_per_node=alone(case))},
    )
    belongs = {f"EVS{index}": names[home] for index, home in enumerate(homes)}

    for limit in (1, 0) if alone(case) else (0,):
        try:
            route = find_route(model, "mail", names[ready:], names[:ready], belongs, limit)
        except NoRoute:
            return None
        if route is not None:
            moves = [move for stage in route for move in (*stage.to_updated, *stage.to_not_updated)]
            at = found | dict(moves)
            return len(moves), sum(at[name] != home for name, home in belongs.items())

    return None


def differing(
    found: Iterable[Case], limit: int = 0, updates: tuple[dict[str, Any], ...] = (SP2, FOR_SP2)
) -> list[tuple[Case, int | None, int | None]]:
    """Return the clusters for which the plan does not have the fewest outages, with both numbers."""
    wrong = []
    for number, case in enumerate(found):
        least = fewest(case, limit)
        for update in updates:
            outages = planned(case, update, number, limit)
            if outages != least:
                wrong.append((case, least, outages))
    return wrong
