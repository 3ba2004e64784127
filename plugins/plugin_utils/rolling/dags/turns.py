# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The turns of an availability group. Databases leave a member before its turn, and move home at the end.

The members are updated one after the other, or several at once if the operator allows that.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from functools import partial
from typing import Any

from ...dag.activation import activation_obstacle_reason
from ...dag.maintenance_checks import copies_without, objections
from ...dag.names import quote
from ...dag.remedies import USE_STANDBY, raise_database_limit
from ...dag.standby import no_client_access
from ...dag.state import Dag
from ...formats.rules import Name
from ...updates.problems import NoPlan, Problems, problem
from ..data_format import Step, Turn
from ..draft import Draft
from ..front_ends import sets_apart
from ..host_turns import has_left, leftover_turn, needs_turn, server_turn
from ..mailbox_server import maintenance_of
from ..model import Host, Model, PlannerError
from ..options import MOST
from .approved_route import keep_stages, read_stages
from .automatic_failback import members_short_of_room
from .greedy_route import find_route
from .members import serving
from .operator_limits import describe_standby_use
from .parallel_rounds import find_rounds
from .placement_rules import Move, NoWay, PlacementRules, Round, Stage


def members_in_run(model: Model, name: str) -> dict[str, Host]:
    """Return computer name -> host, for the members of a group that are in the run."""
    return {str(host.node): host for host in model.hosts.values() if host.dag == name}


def members_outside(model: Model, name: str) -> list[str]:
    """Return the members of an availability group that are not in the run. Empty for a cluster."""
    return sorted(model.dags[name].members.keys() - members_in_run(model, name).keys()) if name in model.dags else []


def members_serving(model: Model, name: str) -> list[str]:
    """Return the members of a group that serve, or that will return because a run has put them into maintenance."""
    hosts = members_in_run(model, name)
    return [
        member
        for member, each_member in model.dags[name].members.items()
        if not each_member.away or (member in hosts and hosts[member].own_unfinished)
    ]


def has_work(draft: Draft, name: str) -> bool:
    """Return whether a member needs a turn, or still has the state file of an earlier run."""
    return any(needs_turn(host) or host.state_file for host in members_in_run(draft.model, name).values())


def check_dag(draft: Draft, name: str, problems: Problems) -> None:
    """Refuse a member that cannot leave service, whatever comes before its turn.

    Limits of the other members are no reason, because other moves may make room there. The databases are checked at
    their original places, so that a run that continues another one is not refused because of the moves of that one.
    """
    dag = _all_back(draft, name)
    for each, member in draft.model.original_places[name]["databases"].items():
        if (
            each in dag.databases
            and member in dag.databases[each].copies
            and not activation_obstacle_reason(dag, each, member, named=True)
        ):
            dag = dag.move(each, member)
    for each in dag.members:
        dag = dag.change_member(each, max_active=None, max_preferred=None)
    for member, host in members_in_run(draft.model, name).items():
        if needs_turn(host):
            for against in objections(dag, member, draft.options.copies_left):
                problems.add(name, *against)
            for against in no_client_access(dag, member, str(host.level.build)):
                problems.add(name, *against)


def _all_back(draft: Draft, name: str) -> Dag:
    """Return the group as it will be when the members that earlier runs have put into maintenance are back."""
    dag = draft.model.dags[name]
    for member, host in members_in_run(draft.model, name).items():
        if host.own_unfinished:
            dag = serving(dag, member, maintenance_of(host).policy)
    return dag


def save_places(draft: Draft, name: str) -> list[Step]:
    """Add the state file of the databases on a member that has a turn, unless it is already there.

    The step also unblocks a member whose switchovers were interrupted, because another one may be updated first now.
    """
    host = draft.model.hosts[name]
    if host.dag is None:
        return []
    if host.state_file and host.state_file.get("policy"):
        is_due = any(map(needs_turn, members_in_run(draft.model, host.dag).values()))
        why = "An interrupted run has blocked the activation of its databases. This restores its policy."
    else:
        is_due = needs_turn(host) and not host.state_file
        why = "This allows a failback even after an interruption."
    if not is_due:
        return []
    stood = draft.model.original_places[host.dag]
    after = {"databases": dict(sorted(stood["databases"].items())), "moves_home_every": stood["moves_home_every"]}
    draft.layout_steps[name] = draft.on_host(
        "note_databases", name, "prepare", why, {"databases": None}, after, host.dag
    )
    return [draft.layout_steps[name]]


def dag_turns(draft: Draft, name: str) -> list[Turn]:
    """Return the turns of a group in their order, simulated one after the other.

    Members that an earlier run has left out of service come first. Raises NoPlan if a database cannot leave a member.
    """
    members = members_in_run(draft.model, name)
    begun = [member for member, host in sorted(members.items()) if host.own_unfinished]
    together = begun if len(begun) > 1 else []
    turns = [
        leftover_turn(draft, host.name)
        for member, host in sorted(members.items(), key=lambda entry: (not entry[1].own_unfinished, entry[0]))
        if not needs_turn(host) and has_left(draft, host) and member not in together
    ]
    if not has_work(draft, name):
        return turns
    waiting = [member for member, host in sorted(members.items()) if needs_turn(host) or member in together]
    # Members that are already out of service, or out of their load-balanced set.
    gone = [member for member in waiting if draft.model.dags[name].members[member].away]
    gone += [member for member in waiting if members[member].rotation in ("out", "draining")]
    rules = PlacementRules(_all_back(draft, name), draft.model.original_places[name]["databases"])
    homes = rules.homes(_preferred_members(draft, name), waiting)
    at_once, copies_left = draft.options.members_at_once, draft.options.copies_left

    def find_stages(rules: PlacementRules) -> list[Stage]:
        if at_once == 1 and not together:
            away = next(iter(gone), None)
            approved = read_stages(draft.approved, name, {host.name: member for member, host in members.items()})
            return keep_stages(rules, approved, waiting, homes, away) or find_route(rules, waiting, homes, away)
        most = None if at_once == MOST else int(at_once)
        find = partial(find_rounds, rules, waiting, homes, together or gone[:1], most, copies_left)
        apart = _one_serves(draft, members)
        stages = find(apart)
        sites = _within(members, [hosts for hosts in draft.model.alternates if len(hosts) > 1])
        # Search again only if a site would have no server left. All other groups keep the plans that they had.
        if any(site <= {stage.member, *stage.beside} for site in sites for stage in stages):
            return find([*apart, *sites])
        return stages

    while True:
        try:
            *stages, last = find_stages(rules)
            break
        except NoWay as error:
            full = _at_preferred_maximum(rules, error)
            if not (full and rules.dag.standby_copies):
                raise _no_way(name, rules, error) from error
            # Each round lifts the limit of one more member, so this ends.
            rules = PlacementRules(rules.dag.beyond_preferred(full[:1]), rules.found)
            draft.model.dags[name] = draft.model.dags[name].beyond_preferred(full[:1])
    draft.notices += describe_standby_use(rules, stages)
    draft.homeward[name] = last.moves
    few: dict[str, list[str]] = {}
    for stage in stages:
        turns.append(_turn(draft, name, members[stage.member].name, stage, few))
    _pause_failback(draft, name, turns, members_short_of_room(rules, [*stages, last]))
    if at_once != 1:
        _mention_at_once(draft, name, stages)
    if idle := draft.model.dags[name].recovery_databases:
        draft.notices.append(f"Skipped in {name}, because they have no users: {idle}.")
    if down := draft.model.dags[name].dismounted_databases:
        draft.notices.append(
            f"Dismounted in {name}, so that their users have no mail: {_join_names(down)}. They stay dismounted."
        )
    _mention_few(draft, name, few)
    _mention_homes(draft, name, rules, stages, last)
    return turns


def _failback_interval(model: Model, name: str) -> float | None:
    """Return the seconds between two automatic failbacks of a DAG, even if a run has paused them, or None for never."""
    paused: float | None = model.original_places[name]["moves_home_every"]
    return model.dags[name].moves_home_every or paused


def _pause_failback(draft: Draft, name: str, turns: Sequence[Turn], short_of_room: Sequence[str]) -> None:
    """Let the turns pause the automatic failback if some members have no room for an early one."""
    interval = _failback_interval(draft.model, name)
    with_layout = [(turn, saved) for turn in turns if (saved := draft.model.hosts[turn["host"]].state_file)]
    if not (interval and short_of_room and with_layout):
        return
    for turn, saved in with_layout:
        turn["paused_failback"] = interval
        if step := draft.layout_steps.get(turn["host"]):
            # So any member can resume it, also if the one that has paused it is down.
            step["after"] = {**step["after"], "moves_home_every": interval}
        draft.model.change_host(turn["host"], state_file={**saved, "moves_home_every": interval})
    draft.notices.append(
        f"The automatic failback of {name} is paused during the run: it could bring {_join_names(short_of_room)} to "
        "the limit of active databases before a planned switchover."
    )


def _one_serves(draft: Draft, members: Mapping[str, Host]) -> list[Round]:
    """Return the load-balanced sets that only have members of the group. One member of each set has to serve."""
    sets: dict[str, set[str]] = {}
    for host in draft.model.hosts.values():
        if host.balanced:
            sets.setdefault(host.balanced, set()).add(host.name)
    apart = sets_apart(draft.model.hosts.values())
    return _within(members, [servers for name, servers in sets.items() if name in apart])


def _within(members: Mapping[str, Host], places: Iterable[Collection[str]]) -> list[Round]:
    """Return the places whose servers are all members of the group, by the names of these members."""
    hosts = {host.name: member for member, host in members.items()}
    return [frozenset(hosts[each] for each in place) for place in places if hosts.keys() >= set(place)]


def _preferred_members(draft: Draft, name: str) -> dict[str, list[str]]:
    """Return for each database the members on which it belongs at the end, the best one first."""
    databases, original = draft.model.dags[name].databases, draft.model.original_places[name]["databases"]
    first = original if draft.options.databases_home == "found" else {}
    return {
        each: list(dict.fromkeys([*([first[each]] if each in first else []), *database.by_preference]))
        for each, database in databases.items()
    }


def _turn(draft: Draft, name: str, host: str, stage: Stage, few: dict[str, list[str]]) -> Turn:
    """Return the turn of a member, beginning with the moves of its databases. few: filled for ``_mention_few``."""
    draft.model.change_host(host, at_once=stage.beside)
    steps = []
    for database, goal in stage.moves:
        active = draft.model.dags[name].databases[database].active
        why = f"{stage.member} is next, and the copy on {goal} is healthy."
        if active != stage.member:
            why = f"It makes room on {active} for the databases of {stage.member}, which is updated next."
        steps.append(_move(draft, "move_database", host, name, (database, goal), "leave", why, turn=host))
    if steps and _failback_interval(draft.model, name):
        steps[0]["blocks"] = stage.member
    dag, problems = draft.model.dags[name], Problems()
    for against in objections(dag, stage.member, draft.options.copies_left, stage.beside):
        problems.add(name, *against)
    problems.stop_if_any()
    for each_database in dag.databases_in_use.values():
        if (
            stage.member in each_database.copies
            and len(left := copies_without(dag, each_database, stage.member, *stage.beside)) < 2
        ):
            few.setdefault(each_database.name, []).append(left[0] if left else "")
    turn = server_turn(draft, host)
    if turn is None:
        raise PlannerError(f"{host} has a stage, and nothing is to be done there")
    return {**turn, "steps": steps + turn["steps"]}


def _move(draft: Draft, word: str, host: str, dag: str, move: Move, phase: str, why: str, **extra: Any) -> Step:
    database, goal = move
    before, after = {"active": draft.model.dags[dag].databases[database].active}, {"active": goal}
    if draft.model.dags[dag].members[goal].exceeds_preferred:
        extra["exceeds_preferred"] = True
    return draft.on_host(word, host, phase, why, before, after, database, node=goal, **extra)


def finish_dag(draft: Draft, name: str) -> tuple[str, list[Step]]:
    """Return the host that finishes a group, and the steps: databases move home, then the state files are deleted."""
    hosts = [host.name for unused, host in sorted(members_in_run(draft.model, name).items())]
    steps = []
    for database, goal in draft.homeward.get(name, ()):
        why = f"{goal} is its preferred server."
        if draft.options.databases_home == "found":
            why = f"{database} was active on {goal} before the update."
        elif draft.model.dags[name].databases[database].by_preference[0] != goal:
            why = f"{goal} is the most preferred server on which {database} can be activated."
        steps.append(_move(draft, "move_database_home", hosts[0], name, (database, goal), "finish", why))
    for host in hosts:
        state_file = draft.model.hosts[host].state_file
        if state_file:
            why = "The failback is done."
            if state_file.get("moves_home_every"):
                why = "Automatic failback is set as before the update."
            steps.append(
                draft.on_host("remove_databases_note", host, "finish", why, dict(state_file), {"databases": None}, name)
            )
    return hosts[0], steps


def _at_preferred_maximum(rules: PlacementRules, error: NoWay) -> list[str]:
    """Return the targets of a database that would have more room without their MaximumPreferredActiveDatabases."""
    members = (rules.dag.members[name] for name in rules.targets[error.database][error.member])
    return [member.name for member in members if member.most != member.max_active]


def _no_way(name: str, rules: PlacementRules, error: NoWay) -> NoPlan:
    """Return the refusal for a database that no other member can take over."""
    goals = rules.targets[error.database][error.member]
    where = f"{name}/{error.database}"
    what = f"No other member can activate {error.database} while {error.member} is updated."
    line = f"Get-MailboxDatabaseCopyStatus {quote(error.database)}"
    remedy = f"Make sure that another copy of {error.database} is healthy ({line})."
    if goals:
        what = (
            f"{error.database} cannot leave {error.member} for its update: {', '.join(goals)} can take no more "
            "active databases, and nothing there can be moved away."
        )
        remedy = raise_database_limit(rules.dag, goals)
    if _at_preferred_maximum(rules, error):
        remedy += f" {USE_STANDBY}"
    rule: Name = "limit" if goals else "last-copy"
    return NoPlan(f"No plan can be made. {what}", remedy, [problem(where, what, remedy, rule)])


def _mention_at_once(draft: Draft, name: str, stages: Sequence[Stage]) -> None:
    """Add a notice for how many members are out of service at once, or why only one is."""
    most = max((1 + len(stage.beside) for stage in stages), default=0)
    if most > 1:
        draft.notices.append(f"Up to {most} members of {name} are in maintenance mode at once, as configured.")
    elif len(stages) > 1:
        draft.notices.append(
            f"The members of {name} are updated one at a time: with two of them down, it could lose quorum, or"
            " a database would keep too few copies."
        )


def _mention_few(draft: Draft, name: str, few: Mapping[str, list[str]]) -> None:
    """Add notices for databases that have only one copy left during a turn, or none.

    few: database -> for each such turn the member with the remaining copy, or an empty text.
    """
    one = [each for each, left in few.items() if any(left)]
    none = [each for each, left in few.items() if not all(left)]
    if one:
        draft.notices.append(
            f"While a member of {name} with a copy of {_join_names(one)} is updated, only one usable copy is left."
        )
    draft.notices += [
        f"{each} of {name} has no other copy: its users have no mail while "
        f"{draft.model.dags[name].databases[each].active} is updated (mailops_exchange_copies_left is 0)."
        for each in none
    ]


def _mention_homes(draft: Draft, name: str, rules: PlacementRules, stages: Sequence[Stage], last: Stage) -> None:
    """Add notices for databases that do not end where they belong."""
    wanted = _preferred_members(draft, name)
    ends = {**rules.start, **{each: goal for stage in (*stages, last) for each, goal in stage.moves}}
    draft.notices += [
        f"{each} of {name} ends on {end}, not on {wanted[each][0]}: its copy there cannot be activated, or "
        f"{wanted[each][0]} has its maximum of active databases."
        for each, end in ends.items()
        if wanted[each] and end != wanted[each][0]
    ]


def _join_names(names: Sequence[str]) -> str:
    """Return names for a sentence. Of many names, it has only the first ones."""
    return ", ".join(names[:8]) + (f" and {len(names) - 8} others" if len(names) > 8 else "")
