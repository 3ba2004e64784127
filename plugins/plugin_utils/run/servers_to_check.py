# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Choose the updated servers that a run checks again, and when.

At the end of a run that is each of them. Before an outage it is the one that has run the update longest, and the DAG
members that take over their first database since their update. So the number of checks grows with the number of
servers, not with its square.
"""

from collections.abc import Callable, Collection, Iterable, Mapping
from typing import Any, TypedDict

from ..formats.host import HostFacts, KeptBaseline, read_host_facts
from ..rolling.data_format import Plan, Step, Turn, is_modern_turn
from ..updates.kinds import kind_of
from ..updates.procedures import procedure_of
from ..updates.serving import virtual_servers_without_mail
from ..wording.servers import same_server
from .due_checks import is_accepted
from .progress import FACTS, GATES, LAYOUT, Hosts, unique


class BeforeOutage(TypedDict):
    """The checks of other servers before the outage of one."""

    is_due: bool
    others: list[str]
    """The servers whose health is checked."""
    receivers: list[str]
    """The members that take over databases. Their mail test follows the switchover."""
    other_targets: list[str]
    """The computer names of those that had no database, and that the change has no checks for, as a limit excludes
    them. A message of the server itself tests each of them."""
    broken: list[str]
    """The servers that have failed such a check, so that the outage must not begin."""
    moves_back: list[dict[str, Any]]
    """The steps that undo the switchovers."""


def due_before_outage(hosts: Hosts) -> BeforeOutage:
    """Return the checks before the outage of the own host. One that an earlier run has taken out waits for none."""
    turn = hosts.plan["turns"].get(hosts.name)
    facts: HostFacts = hosts.fact(hosts.name, FACTS)
    none: BeforeOutage = {
        "is_due": False,
        "others": [],
        "receivers": [],
        "other_targets": [],
        "broken": [],
        "moves_back": [],
    }
    if not (turn and turn["install"]) or turn.get("tools") or facts.get("under_way"):
        return none
    broken = hosts.select_by_state(hosts.planned, lambda state: state.broke_later)
    if not is_modern_turn(turn):
        if _is_inside_outage(hosts, turn):
            return none
        others = _first_of_each_kind(hosts, turn)
        # The front-ends of a wave keep in step, so one of them checks for all.
        in_step = hosts.plan["waves"][turn["wave"]] if turn["wave"] < hosts.plan["front_waves"] else []
        waits = hosts.name in hosts.select_by_state(in_step, lambda state: state.status == "updating")[1:]
        return {**none, "is_due": bool(others or broken), "others": [] if waits else others, "broken": broken}

    moves = _switchovers(turn)
    dag = hosts.plan["members"].get(hosts.name)
    members = [host for host, its_dag in hosts.plan["members"].items() if its_dag == dag and host in hosts.planned]
    targets = [host for host in members if any(same_server(hosts.computer(host), step["node"]) for step in moves)]

    updated = _updated_before(hosts, turn["wave"])
    first = ([host for host in updated if host in members] or updated)[:1]
    untried = [host for host in updated if host in targets and not _has_taken_over(hosts, hosts.computer(host), turn)]
    others = unique(first, untried)
    receivers = [host for host in targets if host in others or _has_untested_failure(hosts, host)]
    covered = [hosts.computer(host) for host in members if host in updated or _installs(hosts, host)]
    databases = hosts.fact(hosts.name, LAYOUT).get("dags", {}).get(dag, {}).get("databases", {})
    covered += [database["active"] for database in databases.values() if database["active"]]
    other_targets = [
        member
        for member in unique(str(step["node"]) for step in moves)
        if not any(same_server(computer, member) for computer in covered) and not _has_taken_over(hosts, member, turn)
    ]
    unrecovered = hosts.fact(hosts.name, FACTS).get("unwell") or {}
    broken = unique(broken, hosts.select_by_state(targets, lambda state: state.cannot_deliver))
    return {
        "is_due": bool(others or broken),
        "others": others,
        "receivers": receivers,
        # The message of a server whose own mail test has failed would prove nothing, and its update may be the cure.
        "other_targets": [] if unrecovered.get("mail_failed") else other_targets,
        "broken": broken,
        "moves_back": [_move_back(step, str(turn["node"])) for step in moves],
    }


def _is_inside_outage(hosts: Hosts, turn: Turn) -> bool:
    """Return whether users wait for a wave up to Exchange 2003: a server has no mail, or a pool is drained."""
    previous = (other for other in hosts.plan["turns"].values() if other["wave"] == turn["wave"] - 1)
    is_held_offline = any(other.get("goes_on") for other in previous)
    return is_held_offline or any(map(hosts.is_left_down, hosts.plan["waves"][turn["wave"]]))


def _first_of_each_kind(hosts: Hosts, turn: Turn) -> list[str]:
    """Return the front-end and the back-end up to Exchange 2003 that have run the update longest.

    A cluster counts as one back-end, because its virtual servers may be on any node. The own one comes first. One that
    has another node in this wave is in motion, and is left out.
    """
    clusters = hosts.plan["clusters"]
    in_motion = {
        clusters[host] for host in hosts.plan["waves"][turn["wave"]] if host in clusters and host != hosts.name
    }
    updated = [host for host in _updated_before(hosts, turn["wave"]) if clusters.get(host) not in in_motion]
    front_ends = [host for host in updated if hosts.fact(host, FACTS).get("front_end")]
    back_ends = [host for host in updated if host not in front_ends]
    first = ([host for host in back_ends if host in hosts.mail_hosts] or back_ends)[:1]
    its_cluster = [host for host in back_ends if host in clusters and clusters[host] == clusters.get(first[0])]
    return unique(front_ends[:1], first, its_cluster)


def may_lack_back_end(hosts: Hosts, subject: str) -> bool:
    """Return whether another back-end up to Exchange 2003 may be down while the own host checks the ``subject``."""
    turns = hosts.plan["turns"]
    own_wave = turns[hosts.name]["wave"] if hosts.own_state.status == "updating" else None

    def may_be_down(host: str) -> bool:
        state = hosts.state(host)
        if state.status in ("updated", "failed"):
            return state.status == "failed"
        is_at_work = state.status == "updating" or (turns[host]["wave"] == own_wave and not state.has_turn)
        return (is_at_work and host != hosts.name) or hosts.is_left_down(host)

    back_ends = (
        host for host, turn in turns.items() if not (is_modern_turn(turn) or turn["wave"] < hosts.plan["front_waves"])
    )
    return any(host != subject and may_be_down(host) for host in back_ends)


def _switchovers(turn: Turn) -> list[Step]:
    return [step for step in turn["steps"] if step["step"] == "move_database"]


def _installs(hosts: Hosts, host: str) -> bool:
    return host in hosts.plan["turns"] and hosts.plan["turns"][host]["install"]


def _has_taken_over(hosts: Hosts, member: str, turn: Turn) -> bool:
    """Return whether a member was tested with a database in a wave before this turn, and after its own update."""
    installing = [other for other in hosts.plan["turns"].values() if other["install"] and other["wave"] < turn["wave"]]
    own_wave = max((other["wave"] for other in installing if same_server(other["node"] or "", member)), default=-1)
    # No check precedes the outage of an interrupted server.
    tested_turns = [
        other
        for other in installing
        if other["wave"] > own_wave and not hosts.fact(other["host"], FACTS).get("under_way")
    ]
    return any(same_server(member, step["node"]) for other in tested_turns for step in _switchovers(other))


def counts_for_command(
    baseline: KeptBaseline, updates: Iterable[Mapping[str, Any]], needs: Mapping[str, Collection[str]]
) -> bool:
    """Return whether a command checks a server that has kept a baseline from an earlier run.

    That of a pilot counts only beside a server that the pilot has left out, and that lacks the same update.
    ``updates``: the command's entries of the catalogue or the plan. ``needs``: its hosts -> the keys that they lack.
    """
    release_of = {update["id"]: update.get("release") or update["id"] for update in updates}
    releases = {release_of[key] for key in baseline["updates"] if key in release_of}
    if "left_out" not in baseline:
        return bool(releases)
    return any(release_of.get(key) in releases for host in baseline["left_out"] for key in needs.get(host, ()))


def has_baseline(hosts: Hosts, host: str) -> bool:
    """Return whether this change has updated a server, in this run or in an earlier one."""
    turn = hosts.plan["turns"].get(host)
    is_updated = hosts.state(host).status == "updated"
    if turn and (turn["install"] or is_updated):
        return is_updated and not turn.get("tools")
    return any(key in hosts.plan["updates"] for key in _earlier_baseline(hosts, host).get("updates", ()))


def is_resumed_pilot(hosts: Hosts, host: str) -> bool:
    """Return whether the run continues the change of which the server was a pilot."""
    baseline = hosts.fact(host, FACTS).get("baseline")
    if not baseline or "left_out" not in baseline or _installs(hosts, host):
        return False
    needs = {
        name: [step["object"] for step in turn["steps"] if step["step"] == "install_update"]
        for name, turn in hosts.plan["turns"].items()
    }
    return counts_for_command(baseline, hosts.plan["entries"], needs)


def _is_resting_pilot(hosts: Hosts, host: str) -> bool:
    """Return whether the server's run was done, and this one has nothing to do with the rest of its change."""
    is_pilot = "left_out" in _earlier_baseline(hosts, host) and not _installs(hosts, host)
    return is_pilot and not is_resumed_pilot(hosts, host)


def is_doubted(hosts: Hosts) -> bool:
    """Return whether the preflight checks have found the own host less healthy than the baseline that it has kept."""
    if "baseline" not in hosts.fact(hosts.name, FACTS):
        return False
    rows = (row for row in hosts.fact(hosts.name, GATES) if row["host"] == hosts.name)
    has_failed = any("holds_unless_healthy" in row and not row.get("unproven") for row in rows)
    return has_failed and hosts.name in servers_to_check(hosts)


def _earlier_baseline(hosts: Hosts, host: str) -> Mapping[str, Any]:
    """Return the baseline of an earlier run's update. Its first check may only come at the start of this run."""
    facts = hosts.fact(host, FACTS)
    update = (facts.get("unwell") or {}).get("update")
    if update and update["awaits_check"] and host not in hosts.plan["turns"]:
        return {"at": update["began"], "updates": update["keys"]}
    return dict(facts.get("baseline", {}))


def servers_to_check(hosts: Hosts) -> list[str]:
    """Return the updated servers, except those that fail the run already, or whose failure is overridden."""
    has_started = not hosts.run.refusal and (bool(hosts.run.locked) or not hosts.plan["changes"])
    return [
        host
        for host in hosts.planned
        if has_started
        and has_baseline(hosts, host)
        and not _is_resting_pilot(hosts, host)
        and not hosts.state(host).problems
        and not is_accepted(host, hosts.fact(host, GATES))
    ]


def servers_to_check_at_end(hosts: Hosts, *, is_complete: bool) -> list[str]:
    """Return ``servers_to_check``, and the nodes whose virtual servers the failback has moved since their mail test.

    A cluster up to Exchange 2003 is left out if one of its nodes fails the run, which may have left its mail offline.
    """
    clusters = hosts.plan["clusters"]
    failed = {clusters[node] for node in hosts.select_by_state(clusters, lambda state: state.problems)}
    moved = [node for node in hosts.planned if is_complete and clusters.get(node) in hosts.plan["finish"]]
    return [host for host in unique(servers_to_check(hosts), moved) if clusters.get(host) not in failed]


def _updated_before(hosts: Hosts, wave: int) -> list[str]:
    """Return the servers to check that were updated before a wave, and are like the own host. The earliest is first."""
    to_check = [host for host in servers_to_check(hosts) if _family(hosts, host) == _family(hosts, hosts.name)]
    earlier_waves = [host for earlier in hosts.plan["waves"][:wave] for host in earlier if host in to_check]
    with_facts = [host for host in to_check if _earlier_baseline(hosts, host)]
    earlier_runs = [host for host in with_facts if not _installs(hosts, host)]
    earlier_runs.sort(key=lambda host: _earlier_baseline(hosts, host).get("at") or 0)
    return [host for host in unique(earlier_runs, earlier_waves) if host != hosts.name]


def _has_untested_failure(hosts: Hosts, host: str) -> bool:
    """Return whether a member could not deliver after an earlier update, and waits for a newer one in this run."""
    unrecovered = hosts.fact(host, FACTS).get("unwell") or {}
    return bool(unrecovered.get("cannot_deliver") and _installs(hosts, host) and not hosts.state(host).has_turn)


def _family(hosts: Hosts, host: str) -> tuple[bool, bool]:
    """Return what tells apart the servers that get other updates, or whose cmdlets need another account.

    An Edge Transport server has a local account, with which no other server's cmdlets can be called.
    """
    exchange = hosts.fact(host, FACTS).get("exchange") or {}
    return procedure_of(exchange.get("product")).legacy, exchange.get("role") == "edge"


def _move_back(move: Step, member: str) -> dict[str, Any]:
    return {
        "host": move["host"],
        "cluster": move["cluster"],
        "step": "move_database_home",
        "phase": "put_back",
        "object": move["object"],
        "node": member,
        "reason": f"{move['host']} is not updated, because another server has failed a check.",
    }


def leaves_stores_mounted(plan: Plan, host: str) -> bool:
    """Return whether the plan has updates for a host, but none of Exchange. The stores of a cluster move anyway."""
    entries = plan["entries"]
    # On a host with which it has begun, an earlier run may have installed any of them.
    if host not in plan["begun"]:
        own = {step["object"] for step in plan["steps"] if step["step"] == "install_update" and step["host"] == host}
        entries = [entry for entry in entries if entry["id"] in own] or entries
    return host not in plan["clusters"] and not any(kind_of(entry).is_for_exchange for entry in entries)


def groups_left_offline(plan: Plan, host: str, facts_of: Callable[[str], Mapping[str, Any]]) -> list[str]:
    """Return the virtual servers that had no mail before the update of their cluster, and that the plan leaves so."""
    cluster = plan["clusters"].get(host)
    if cluster not in plan["final"]["clusters"]:
        return []
    groups = plan["final"]["clusters"][cluster]
    nodes = [read_host_facts(facts_of(node), FACTS) for node, its in plan["clusters"].items() if its == cluster]
    if any(facts["note"] for facts in nodes):
        # An earlier run has begun, so these facts are not from before the update.
        return [name for name, group in groups.items() if group["state"] == "offline"]
    return [name for name in unique(*map(virtual_servers_without_mail, nodes)) if groups[name]["state"] != "online"]
