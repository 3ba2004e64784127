# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Transient states of copies during a switchover, which end by themselves within seconds."""

from collections.abc import Collection, Mapping
from dataclasses import replace

from .state import HEALTHY, MOUNTED, Copy, Dag, Database

TRANSIENT_STATES = frozenset(
    {
        "Mounting",
        "Dismounting",
        "Initializing",
        "Resynchronizing",
        "DisconnectedAndHealthy",
        "DisconnectedAndResynchronizing",
    }
)
"""States of a copy that end by themselves [V, Microsoft's "Monitor database availability groups"]."""


def moving_databases(states: Mapping[str, Collection[str]]) -> set[str]:
    """Return the databases that are being moved, judging by the states of their copies."""
    return {name for name, statuses in states.items() if not TRANSIENT_STATES.isdisjoint(statuses)}


def copy_states(dag: Dag) -> dict[str, set[str]]:
    """Return the states of all copies of each database."""
    return {name: {copy.status for copy in database.copies.values()} for name, database in dag.databases.items()}


def after_switchover(dag: Dag, names: Collection[str]) -> Dag:
    """Return the DAG as it will be when the switchover of these databases has ended."""
    return replace(
        dag,
        databases={
            name: _database_after_switchover(database) if name in names else database
            for name, database in dag.databases.items()
        },
    )


def _database_after_switchover(database: Database) -> Database:
    def settled_copy(member: str, copy: Copy) -> Copy:
        if copy.status not in TRANSIENT_STATES:
            return copy
        status = MOUNTED if member == database.active else HEALTHY
        return replace(copy, status=status, copy_queue=0, replay_queue=0)

    copies = {member: settled_copy(member, copy) for member, copy in database.copies.items()}
    mounted = any(copy.status == MOUNTED for copy in copies.values()) or database.mounted
    return replace(database, mounted=mounted, copies=copies)
