# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Choose the updated servers of Exchange 2013 or later that a run checks again, and when.

At the end of a run that is each of them. Before an outage it is the one that has run the update longest, and those that
take over databases. So the number of checks grows with the number of servers, not with its square.
"""

from collections.abc import Mapping
from typing import Any, TypedDict

from ..formats.host import HostFacts
from ..rolling.data_format import Step, is_modern_turn
from ..updates.versions import is_modern
from ..wording.servers import same_server
from .last_checks import is_accepted
from .progress import FACTS, GATES, Hosts, unique


class BeforeOutage(TypedDict):
    """The checks of other servers before the outage of one."""

    is_due: bool
    others: list[str]
    """The servers whose health is checked."""
    receivers: list[str]
    """The members that take over databases. Their mail test follows the switchover."""
    broken: list[str]
    """The servers that have failed such a check, so that the outage must not begin."""
    moves_back: list[dict[str, Any]]
    """The steps that undo the switchovers."""


def due_before_outage(hosts: Hosts) -> BeforeOutage:
    """Return the checks before the outage of the own host. One that an earlier run has taken out waits for none."""
    turn = hosts.plan["turns"].get(hosts.name)
    facts: HostFacts = hosts.fact(hosts.name, FACTS)
    if not (turn and turn["install"] and is_modern_turn(turn)) or facts.get("under_way"):
        return {"is_due": False, "others": [], "receivers": [], "broken": [], "moves_back": []}

    moves = [step for step in turn["steps"] if step["step"] == "move_database"]
    dag = hosts.plan["members"].get(hosts.name)
    members = [host for host, its_dag in hosts.plan["members"].items() if its_dag == dag and host in hosts.planned]
    targets = [host for host in members if any(same_server(hosts.computer(host), step["node"]) for step in moves)]

    # An Edge Transport server has a local account, with which no other server's cmdlets can be called.
    updated = [
        host for host in _updated_before(hosts, turn["wave"]) if _is_edge(hosts, host) == _is_edge(hosts, hosts.name)
    ]
    first = ([host for host in updated if host in members] or updated)[:1]
    others = unique(first, (host for host in updated if host in targets))
    receivers = [host for host in targets if host in updated or _has_untested_failure(hosts, host)]
    broken = unique(
        hosts.select_by_state(hosts.planned, lambda state: state.broke_later),
        hosts.select_by_state(targets, lambda state: state.cannot_deliver),
    )
    return {
        "is_due": bool(others or broken),
        "others": others,
        "receivers": receivers,
        "broken": broken,
        "moves_back": [_move_back(step, str(turn["node"]), broken) for step in moves] if broken else [],
    }


def has_baseline(hosts: Hosts, host: str) -> bool:
    """Return whether this change has updated a server of Exchange 2013 or later, in this run or in an earlier one."""
    turn = hosts.plan["turns"].get(host)
    if turn and turn["install"]:
        return is_modern_turn(turn) and hosts.state(host).status == "updated"
    if turn and hosts.state(host).status == "updated" and is_modern_turn(turn):
        return True
    return any(key in hosts.plan["updates"] for key in _earlier_baseline(hosts, host).get("updates", ()))


def _earlier_baseline(hosts: Hosts, host: str) -> Mapping[str, Any]:
    """Return the baseline of an earlier run's update. Its first check may only come at the start of this run."""
    facts: HostFacts = hosts.fact(host, FACTS)
    unrecovered = hosts.fact(host, FACTS).get("unwell") or {}
    unchecked = unrecovered.get("before") or {}
    is_checked_at_start = unchecked.get("found") and "last" not in unchecked and host not in hosts.plan["turns"]
    return unchecked if is_checked_at_start and is_modern(facts["exchange"]) else facts.get("baseline", {})


def servers_to_check(hosts: Hosts) -> list[str]:
    """Return the updated servers, except those that fail the run already, or whose failure is overridden."""
    has_started = not hosts.run.refusal and (bool(hosts.run.locked) or not hosts.plan["changes"])
    return [
        host
        for host in hosts.planned
        if has_started
        and has_baseline(hosts, host)
        and not hosts.state(host).problems
        and not is_accepted(host, hosts.fact(host, GATES))
    ]


def _updated_before(hosts: Hosts, wave: int) -> list[str]:
    """Return the servers to check that were updated before a wave, the earliest first."""
    turns = hosts.plan["turns"]
    to_check = servers_to_check(hosts)
    earlier_waves = [host for earlier in hosts.plan["waves"][:wave] for host in earlier if host in to_check]
    with_facts = [host for host in to_check if _earlier_baseline(hosts, host)]
    earlier_runs = [host for host in with_facts if host not in turns or not turns[host]["install"]]
    earlier_runs.sort(key=lambda host: _earlier_baseline(hosts, host).get("at") or 0)
    return [host for host in unique(earlier_runs, earlier_waves) if host != hosts.name]


def _has_untested_failure(hosts: Hosts, host: str) -> bool:
    """Return whether a member could not deliver after an earlier update, and waits for a newer one in this run."""
    unrecovered = hosts.fact(host, FACTS).get("unwell") or {}
    turn = hosts.plan["turns"].get(host)
    return bool(unrecovered.get("cannot_deliver") and turn and turn["install"] and not hosts.state(host).has_turn)


def _is_edge(hosts: Hosts, host: str) -> bool:
    return bool((hosts.fact(host, FACTS).get("exchange") or {}).get("role") == "edge")


def _move_back(move: Step, member: str, broken: list[str]) -> dict[str, Any]:
    return {
        "host": move["host"],
        "cluster": move["cluster"],
        "step": "move_database_home",
        "phase": "put_back",
        "object": move["object"],
        "node": member,
        "reason": f"{move['host']} is not updated, because {', '.join(broken)} has failed a health check.",
    }
