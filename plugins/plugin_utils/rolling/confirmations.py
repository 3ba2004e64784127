# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide where a run asks for Setups that have left no proof. It never waits while it keeps mail offline."""

from collections.abc import Callable, Mapping

from ..formats.cluster_resources import resources_of
from ..formats.host import HostFacts
from ..updates.saved_progress import is_drained_by_run, saved_progress
from .data_format import Order, Turn, VirtualServerSteps, is_cluster_hotfix_of_55, is_modern_turn


def add_to_turns(plan: Order, hosts: Mapping[str, HostFacts]) -> None:
    """Give each turn ``confirms``: the servers for which the run asks at its end."""
    returning = list_returning_servers(plan, hosts.__getitem__)
    # If no server returns first, the run asks for these at its start.
    left_open = [name for name, facts in hosts.items() if returning and is_unconfirmed(facts)]

    for turn in (plan["turns"][host] for wave in plan["waves"] for host in wave):
        returning = [host for host in returning if host != turn["host"]]
        if turn.get("goes_on"):
            continue
        servers = []
        if is_cluster_hotfix_of_55(turn):
            servers += [host for host in turn["beside"] if host in plan["turns"]]
        if not is_modern_turn(turn):
            servers.append(turn["host"])
        if left_open and not returning:
            servers += left_open
            left_open = []
        if servers:
            turn["confirms"] = list(dict.fromkeys(servers))


def is_unconfirmed(facts: HostFacts) -> bool:
    """Return whether an earlier run has left a Setup without proof on the server."""
    return "exchange" in facts and "unconfirmed_setups" in facts["exchange"]


def list_returning_servers(plan: Order, facts_of: Callable[[str], HostFacts]) -> list[str]:
    """Return the interrupted servers that the plan brings back, up to the first wave in which a new update begins."""
    returning = []
    for wave in plan["waves"]:
        returning += [host for host in wave if _is_interrupted(plan["turns"][host], facts_of(host))]
        if any(plan["turns"][host]["install"] and host not in returning for host in wave):
            break
    return returning


def _is_interrupted(turn: Turn, facts: HostFacts) -> bool:
    is_left_by_run = facts.get("under_way") or saved_progress(facts).stopped_services or is_drained_by_run(facts)
    return bool(is_left_by_run) or do_users_wait(turn)


def do_users_wait(turn: Turn) -> bool:
    """Return whether a turn brings back mail that is offline when the run begins. Its server may show no sign of it."""
    # The last node of such a hotfix always brings the group online, which the first one has taken offline.
    servers = () if is_cluster_hotfix_of_55(turn) else turn["virtual_servers"]
    return bool(turn.get("down")) or any(map(is_offline, servers))


def ends_outage(turn: Turn, facts: HostFacts) -> bool:
    """Return whether an updated node takes over a virtual server that a run has begun to take offline.

    An operator's Setup leaves nothing on the node that marks it as under way, and the owner has not begun at all.
    """
    if turn["install"] or not turn["virtual_servers"]:
        return False
    cluster, state_file = facts["cluster"], facts["note"]
    if not cluster or not state_file:
        return False
    unused = state_file.get("offline", {})
    return any(
        resource["state"] == "offline" and name not in unused.get(server["group"], ())
        for server in turn["virtual_servers"]
        for name, resource in resources_of(cluster, server["group"]).items()
    )


def is_offline(server: VirtualServerSteps) -> bool:
    """Return whether the users of a virtual server already wait when its steps begin."""
    names = {step["step"] for step in server["steps"]}
    return "bring_online" in names and "take_offline" not in names


def keeps_mail_offline(turn: Turn) -> bool:
    """Return whether users have no mail between the installers of a turn, even if the server's own services run."""
    is_whole_pool_out = turn["role"] == "exchange2003_frontend" and bool(turn["set"])
    return is_whole_pool_out or is_cluster_hotfix_of_55(turn) or any(map(is_offline, turn["virtual_servers"]))
