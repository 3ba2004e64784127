# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Choose the switchovers for a DAG member that cannot deliver mail to the databases that are active on it. Pure."""

from collections.abc import Collection
from dataclasses import replace

from ..dag.activation import activation_obstacle_reason, is_at_database_limit
from ..dag.state import UNRESTRICTED, Dag, Database


def moves_away(dag: Dag, member: str, avoid: Collection[str], waiting: str | None = None) -> dict[str, str] | None:
    """Return database -> the member that takes it over, or None unless another member can serve each replicated one.

    ``avoid``: members that cannot deliver either. ``waiting``: one that is blocked only for its own update, which ends.
    """
    if waiting in dag.members:
        dag = dag.change_member(str(waiting), policy=UNRESTRICTED)
    moves = {}
    for name, database in dag.databases_in_use.items():
        if database.active != member or len(database.copies) < 2:
            continue
        others = (other for other in database.by_preference if other != member and other not in avoid)
        target = next((other for other in others if _can_take(dag, database, other)), None)
        if target is None:
            return None
        moves[name] = target
        dag = replace(dag, databases={**dag.databases, name: replace(database, active=target)})
    return moves


def databases_to_return(dag: Dag, member: str, lost: Collection[str]) -> list[str]:
    """Return those of the databases that a member has lost that it can take back, first those that prefer it most."""
    databases = [database for name, database in dag.databases_in_use.items() if name in lost]
    possible = [
        database
        for database in databases
        if member in database.copies and database.active != member and _can_take(dag, database, member)
    ]
    return [database.name for database in sorted(possible, key=lambda database: database.copies[member].preference)]


def database_for_test(dag: Dag, member: str, lost: Collection[str]) -> str | None:
    """Return the database that a member gets for its mail test, or None if it has one, or can take none."""
    if any(database.active == member for database in dag.databases_in_use.values()):
        return None
    return next(iter(databases_to_return(dag, member, lost) or databases_to_return(dag, member, dag.databases)), None)


def _can_take(dag: Dag, database: Database, member: str) -> bool:
    return not (activation_obstacle_reason(dag, database.name, member) or is_at_database_limit(dag, member))
