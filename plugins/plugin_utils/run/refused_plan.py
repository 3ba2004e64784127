# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide what a run still does if it refuses its plan while servers are out of service."""

from collections.abc import Collection, Mapping

from ..formats.host import HostFacts
from ..rolling.confirmations import ends_outage
from ..rolling.data_format import Plan, Refusal
from ..updates.saved_progress import saved_progress
from ..updates.server_state import server_state
from .pool_return import POOL_ROLES
from .server_summary import must_return


def plan_restoration_only(plan: Plan, hosts: Mapping[str, HostFacts], refusal_text: str) -> Refusal:
    """Return the key ``refusal`` of the plan, in the form of a failed preflight check. Empty if the run can just fail.

    It can if no server is out of service, or only those that return without a plan.
    ``hosts``: the data of each server.
    """
    progress = {host: saved_progress(facts) for host, facts in hosts.items() if host in plan["final"]["hosts"]}
    can_wait = _members_of_serving_pools(plan, hosts)
    receivers = [node for node, turn in plan["turns"].items() if ends_outage(turn, hosts[node])]
    begun = [host for host in progress if _has_begun(host, hosts[host], plan, receivers)]
    out_of_service = [host for host in begun if host not in can_wait]
    to_restore = [host for host in out_of_service if not _only_waits_for_its_cluster(host, hosts[host], plan)]
    if all(must_return(host, hosts[host]) for host in to_restore):
        return {}
    # A server that is partly updated cannot be put back, nor can a node whose cluster depends on its update.
    must_finish = [host for host in out_of_service if progress[host].installer_started or plan["clusters"].get(host)]
    held = [host for host in progress if host not in must_finish]
    front_ends = [host for wave in plan["waves"][: plan["front_waves"]] for host in wave]
    return {
        "id": "plan",
        "holds": held,
        "holds_in_pool": [host for host in held if host not in front_ends or host in can_wait],
        "puts_back": [host for host in out_of_service if host not in must_finish],
        "msg": f"{refusal_text} This run only brings {', '.join(to_restore)} back into service, and runs no hooks.",
    }


def _has_begun(host: str, facts: HostFacts, plan: Plan, receivers: Collection[str]) -> bool:
    """Return whether a server is interrupted. ``receivers``: the nodes that bring an offline virtual server online."""
    if any(plan["clusters"][node] == plan["clusters"].get(host) for node in receivers):
        return host in receivers or bool(facts.get("under_way"))
    return is_interrupted(host, facts)


def _only_waits_for_its_cluster(host: str, facts: HostFacts, plan: Plan) -> bool:
    """Return whether a node is updated and in service. It counts as under way until the other nodes are, too."""
    cluster = plan["clusters"].get(host)
    if not cluster or host in plan["turns"] or server_state(host, facts).is_left_by_run:
        return False
    return any(plan["clusters"].get(other) == cluster for other in plan["turns"])


def _members_of_serving_pools(plan: Plan, hosts: Mapping[str, HostFacts]) -> set[str]:
    """Return the members of the Exchange 2003 pools whose update would take a serving member out, as a new outage."""
    members: set[str] = set()
    for host, turn in plan["turns"].items():
        leaves = any(step["step"] == "leave_rotation" and step["before"]["rotation"] == "in" for step in turn["steps"])
        if turn["role"] in POOL_ROLES and leaves and not is_interrupted(host, hosts[host]):
            members.update(turn["mates"])
    return members


def is_interrupted(host: str, facts: HostFacts) -> bool:
    """Return whether a run has begun the update of a server, and has not returned it to service."""
    return bool(facts.get("under_way")) or server_state(host, facts).is_left_by_run
