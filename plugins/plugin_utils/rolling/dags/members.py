# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Members of DAGs: how they are read, and the effects of the steps of their turns on the DAG."""

from collections.abc import Collection, Mapping
from dataclasses import replace
from typing import Any

from ...dag.activation import switchover_targets
from ...dag.maintenance_checks import objections
from ...dag.state import BLOCKED, HEALTHY, Dag, Member
from ...formats.estate import Estate
from ...formats.states import STARTED_PHASES
from ...updates.procedures import PROCEDURES
from ...updates.updates import Updates
from ...wording.servers import short
from ..data_format import Step
from ..model import Host, Model
from ..planners import require

IN_MAINTENANCE = {"HubTransport": "Inactive", "ServerWideOffline": "Inactive"}
_TRANSIENT_COPY_STATES = frozenset(
    {"ServiceDown", "Initializing", "Resynchronizing", "DisconnectedAndHealthy", "Unknown", ""}
)
"""States of a copy that end by themselves after its server has returned."""


def read_dags(estate: Estate) -> dict[str, Dag]:
    """Return the DAGs as they were observed."""
    hosts = list(estate["hosts"].values())
    return {name: Dag.read(name, facts).with_host_facts(hosts) for name, facts in sorted(estate["dags"].items())}


def dag_of(dags: Mapping[str, Dag], computer: str, product: str) -> str | None:
    """Return the DAG of a computer, or None."""
    if PROCEDURES[product].member_role is None:
        return None
    return next((name for name, dag in dags.items() if computer in dag.members), None)


def read_original_places(dags: Mapping[str, Dag], hosts: Mapping[str, Host]) -> dict[str, dict[str, Any]]:
    """Return DAG -> its original state, by the state files on its members.

    That is where the ``databases`` were active, and ``moves_home_every`` if a run has paused the automatic failback.
    A database that is missing from the state files is new, and taken as it is. Databases that serve nobody now are left
    out, even if they did then, because the run does not move them.
    """
    original_states = {}
    for name, dag in dags.items():
        state_files = [host.state_file for host in hosts.values() if host.dag == name and host.state_file]
        saved_layout = state_files[0].get("databases") if state_files else None
        saved_members = {str(database).casefold(): short(member) for database, member in (saved_layout or {}).items()}
        original_members = {}
        for database_name, database in dag.databases_in_use.items():
            if member := saved_members.get(database_name.casefold(), database.active):
                original_members[database_name] = member
        saved_intervals = (state_file.get("moves_home_every") for state_file in state_files)
        failback_interval = next(filter(None, saved_intervals), None)
        original_states[name] = {"databases": original_members, "moves_home_every": failback_interval}
    return original_states


def with_member_in_service(dag: Dag, name: str, policy: str | None = None) -> Dag:
    """Return the DAG as it is after the turn of a member: the member is in service, and its copies are up to date."""
    member = dag.members[name]
    if not policy:
        # In maintenance mode the member has the policy of the run instead of its own.
        policy = "Unrestricted" if member.held else member.policy
    dag = dag.change_member(
        name, up=True, node="up", held={}, inactive={}, is_only_listed=False, move_now=False, policy=policy
    )
    return _with_copies_caught_up(dag, name, dag.databases)


def with_failback_copies_ready(dag: Dag, hosts: Mapping[str, Host], original: Mapping[str, str]) -> Dag:
    """Return the DAG as it is when the copies to which databases fail back have caught up after an earlier run.

    A failed run returns a member to service without waiting for its copies. The switchover waits for them, so a rerun
    that follows at once still plans the failback. original: database -> member on which it was active.
    """
    for host in hosts.values():
        had_turn = host.state_file and (
            host.is_updated or any(phase in STARTED_PHASES for phase in host.installation_phases.values())
        )
        if had_turn and host.dag == dag.name and host.node and not dag.members[host.node].why_unavailable:
            failing_back = [
                name
                for name, database in dag.databases_in_use.items()
                if host.node in (original.get(name), *database.by_preference[:1])
            ]
            dag = _with_copies_caught_up(dag, host.node, failing_back)
    return dag


def _with_copies_caught_up(dag: Dag, member: str, database_names: Collection[str]) -> Dag:
    """Return the DAG as it is when the passive copies of some databases on a member have caught up."""
    databases = dict(dag.databases)
    for database_name in database_names:
        database = databases[database_name]
        copy = database.copies.get(member)
        if copy and database.active != member:
            status = HEALTHY if copy.status in _TRANSIENT_COPY_STATES else copy.status
            caught_up = replace(copy, status=status, copy_queue=0, replay_queue=0)
            databases[database_name] = replace(database, copies={**database.copies, member: caught_up})
    return replace(dag, databases=databases)


def begin_maintenance(model: Model, step: Step) -> None:
    """Put a member into maintenance mode, if this leaves enough copies and votes for the DAG.

    No setting of the operator changes these two conditions.
    """
    host = model.hosts[step["host"]]
    if host.dag is None or host.node is None:
        return
    dag = model.dags[host.dag]
    require(
        not replicated_databases_on(dag, host.node), step, "11: databases are active on it that have copies elsewhere"
    )
    obstacles = objections(dag, host.node, copies_left=0, beside=host.at_once)
    require(not obstacles, step, f"12: {obstacles}")
    next_manager = next((name for name in dag.members if name != host.node), dag.manager)
    dag = dag.change_member(host.node, node="paused", policy=BLOCKED, held=IN_MAINTENANCE)
    model.dags[host.dag] = replace(dag, manager=next_manager if dag.manager == host.node else dag.manager)


def end_maintenance(model: Model, step: Step, original: Member | None, policy: str | None) -> None:
    """Return a member to service, or to the state in which it was found if it was out of service before."""
    host = model.hosts[step["host"]]
    if host.dag is None or host.node is None:
        return
    dag = model.dags[host.dag]
    if original:
        model.dags[host.dag] = replace(dag, members={**dag.members, host.node: original})
    else:
        model.dags[host.dag] = with_member_in_service(dag, host.node, policy)


def replicated_databases_on(dag: Dag, member: str) -> list[str]:
    """Return the databases that are active on a member and have copies on other ones."""
    return [name for name in dag.active_on(member) if len(dag.databases[name].copies) > 1]


def move_database(model: Model, step: Step, updates: Updates) -> None:
    """Activate another copy of a database."""
    dag = model.dags[str(step["cluster"])]
    allowed_targets = switchover_targets(
        dag, step["object"], model.original_places[dag.name]["databases"].get(step["object"])
    )
    require(
        step["node"] in allowed_targets,
        step,
        f"its copy on {step['node']} may not become active, those on {allowed_targets} may",
    )
    model.dags[dag.name] = dag.move(step["object"], step["node"])


def save_or_remove_layout(model: Model, step: Step, updates: Updates) -> None:
    """Save where the databases are active, or delete that."""
    saved = step["after"]["databases"] is not None
    model.change_host(step["host"], state_file=step["after"] if saved else None)


EFFECTS = {
    "note_databases": save_or_remove_layout,
    "remove_databases_note": save_or_remove_layout,
    "move_database": move_database,
    "move_database_home": move_database,
}
