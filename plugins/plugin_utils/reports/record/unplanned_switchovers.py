# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the switchovers that no planned step has made: mostly those of a DAG's automatic failback.

They show when a step finds a database elsewhere than the run has left it. Their times are unknown.
"""

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from ...rolling.steps import DATABASE_MOVES
from ..data_format import RecordedStep
from ..databases import list_or_count_databases


class Switchover(NamedTuple):
    """A switchover outside of the plan."""

    dag: str
    database: str
    words: str


def find_unplanned_switchovers(steps: Iterable[RecordedStep]) -> Iterator[Switchover]:
    """Yield the switchovers that these steps have noticed, or have made in addition to the plan."""
    # Database -> the member on which the run has left it, or None if Exchange has chosen the member.
    left_on: dict[str, str | None] = {}
    not_moved: set[str] = set()
    for step in sorted(steps, key=lambda step: step["started"]):
        dag = str(step["cluster"])
        before = step.get("before") or {}
        for database in before.get("active_databases", ()):
            if database not in not_moved:
                yield Switchover(dag, database, _describe_automatic_failback(step["host"]))
            yield Switchover(dag, database, f"switched over from {step['host']} when it entered maintenance mode")
            left_on[database] = None
        if step["step"] in DATABASE_MOVES and (found_on := before.get("active")):
            database = str(step["object"])
            expected_on = left_on.get(database, before.get("planned", found_on))
            if expected_on and expected_on != found_on:
                yield Switchover(dag, database, _describe_automatic_failback(found_on))
            elif not step["changed"]:
                not_moved.add(database)
            left_on[database] = (step.get("after") or {}).get("active")


def describe_unplanned_switchovers(steps: Iterable[RecordedStep]) -> list[str]:
    """Return a line for the databases of each DAG that have made the same switchover."""
    databases: dict[tuple[str, str], list[str]] = {}
    for switchover in find_unplanned_switchovers(steps):
        databases.setdefault((switchover.dag, switchover.words), []).append(switchover.database)
    lines = []
    for (dag, words), names in databases.items():
        lines.append(f"{dag}: {list_or_count_databases(names)} {words} (downtime not measured)")
    return lines


def _describe_automatic_failback(member: str) -> str:
    return f"switched over to {member} without the run, by automatic failback or a failover"
