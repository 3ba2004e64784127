# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The databases of DAGs in a plan: how often they move, and where they are active at the end."""

from collections.abc import Iterable, Mapping

from ...dag.state import Dag
from ...formats.states import StepName
from ..data_format import ActiveCopy, DagScope, DatabaseMoves, Step
from ..model import Model
from ..steps import DATABASE_MOVES, duration

_OUT_OF_SERVICE_STEPS: frozenset[StepName] = frozenset(
    {"begin_maintenance", "install_update", "restart_host", "verify_host", "end_maintenance"}
)
"""Steps during which a server does not serve."""


def summarise_databases(initial: Model, steps: Iterable[Step]) -> dict[str, DatabaseMoves]:
    """Return "DAG/DATABASE" -> ``moves`` and ``seconds`` (without mail), for DAGs with a member in the run.

    ``only_on``: the host with the only copy, without which the database is unavailable. Databases that serve nobody are
    left out, here and below: they may be deleted or in use again by the next run.
    """
    host_of_member = {(host.dag, host.node): host.name for host in initial.hosts.values() if host.dag}
    moves_by_database: dict[str, DatabaseMoves] = {}
    for dag in _dags_in_run(initial):
        for name, database in dag.databases_in_use.items():
            entry: DatabaseMoves = {"moves": 0, "seconds": 0}
            active_host = host_of_member.get((dag.name, database.active))
            if active_host and len(database.copies) == 1 and database.mounted:
                entry["only_on"] = active_host
            moves_by_database[f"{dag.name}/{name}"] = entry
    for step in steps:
        if step["step"] in DATABASE_MOVES:
            entry = moves_by_database[f"{step['cluster']}/{step['object']}"]
            entry["moves"] += 1
            entry["seconds"] += duration(step)
        elif step["step"] in _OUT_OF_SERVICE_STEPS:
            for entry in moves_by_database.values():
                if entry.get("only_on") == step["host"]:
                    entry["seconds"] += duration(step)
    return moves_by_database


def active_copies(model: Model) -> dict[str, dict[str, ActiveCopy]]:
    """Return DAG -> database -> ``active``, for DAGs with a member in the run."""
    return {
        dag.name: {name: {"active": database.active} for name, database in dag.databases_in_use.items()}
        for dag in _dags_in_run(model)
    }


def dag_scopes(initial: Model, final: Mapping[str, dict[str, ActiveCopy]]) -> dict[str, DagScope]:
    """Return what stays the same in the DAGs during a whole update: members, copies, and final places."""
    return {
        name: {"members": sorted(initial.dags[name].members), "databases": databases}
        for name, databases in final.items()
    }


def _dags_in_run(model: Model) -> list[Dag]:
    names = {host.dag for host in model.hosts.values()}
    return [dag for name, dag in sorted(model.dags.items()) if name in names]
