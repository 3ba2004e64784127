# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The place of a server's step ``start_services``: after its last installer, and before its mail.

A scanner may not start while no store runs. So a start that comes before the store is tried again after it, and only
that second failure stops the run. Since Exchange 2013, maintenance mode keeps mail from a store that runs, and
``mailbox_server`` needs neither.
"""

from collections.abc import Mapping, Sequence

from ..updates.procedures import PROCEDURES
from .data_format import Failback, Turn
from .model import ONLINE, Model
from .steps import MOVES


def start_agents_before_mail(initial: Model, turns: Sequence[Turn], failbacks: Mapping[str, Failback]) -> None:
    """Move the start of the agents from the end of each turn to before its mail. ``turns``: in their order."""
    for turn in turns:
        ends_with_start = turn["after"] and turn["after"][0]["step"] == "start_services"
        if not ends_with_start or not PROCEDURES[initial.hosts[turn["host"]].product].legacy:
            continue
        if cluster := turn["cluster"]:
            turns_of_cluster = [other for other in turns if other["cluster"] == cluster]
            _start_before_virtual_servers(initial, turn, turns_of_cluster, failbacks.get(cluster))
        elif turn["steps"] and turn["steps"][-1]["step"] == "verify_host":
            # No installer follows this check, which waits for the store.
            _move_start(turn, len(turn["steps"]) - 1, retry_after=turn, retry_by=turn["host"])


def _start_before_virtual_servers(initial: Model, turn: Turn, turns: Sequence[Turn], failback: Failback | None) -> None:
    """Move the start on a node that gets a virtual server. On any other it would only prolong an outage."""
    cluster = initial.clusters[str(turn["cluster"])]
    node = str(turn["node"])
    end = len(turn["steps"])
    arrivals = [other for other in turns if _brings_mail_to(other, node)]
    earlier = [other for other in arrivals if other["wave"] < turn["wave"]]
    later = [other for other in arrivals if other["wave"] >= turn["wave"]]
    if not turn["install"] and turn not in arrivals:
        if earlier:
            # Exchange 5.5: what an interrupted run has left on a node waits until the outage is over.
            earlier[0]["starts_agents_of"] = turn["host"]
            return
        if any(group.state == ONLINE for group in cluster.virtual_servers_on(node)):
            return
    if later:
        _move_start(turn, end, retry_after=later[0], retry_by=later[0]["host"])
    elif failback:
        moved_here = [step["group"] for step in failback["steps"] if step["step"] in MOVES and step["node"] == node]
        if any(cluster.groups[group].virtual_server for group in moved_here):
            _move_start(turn, end, retry_after=failback, retry_by=failback["by"])


def _brings_mail_to(turn: Turn, node: str) -> bool:
    steps = (step for server in turn["virtual_servers"] for step in server["steps"])
    return any(step["step"] == "verify_virtual_server" and step["after"]["owner"] == node for step in steps)


def _move_start(turn: Turn, position: int, *, retry_after: Turn | Failback, retry_by: str) -> None:
    start = turn["after"].pop(0)
    start["retry_by"] = retry_by
    turn["steps"].insert(position, start)
    retry_after.setdefault("retries_agents_of", []).append(turn["host"])
