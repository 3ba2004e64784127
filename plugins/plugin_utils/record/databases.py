# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The databases of availability groups: when each of them has no mail, expected or observed, and how that is described.

A database is away while it moves to another member. A database with a single copy is away as long as its server is.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import NamedTuple

from ..rolling.data_format import Plan, Turn
from ..rolling.steps import DATABASE_MOVES
from .data_format import Availability, RecordedOutage, RecordedStep, RecordedTurn
from .service_gaps import Gap, Span, of_host

MANY = 12
"""If a group has more databases than this, they share a line or a lane."""


class Switchovers(NamedTuple):
    """The outages of a database, each with its phase, and how often it has moved."""

    gaps: list[tuple[Gap, str]]
    moves: int


def switchovers(plan: Plan, spans: Mapping[int, Span]) -> dict[str, Switchovers]:
    """Return "DAG/DATABASE" -> its outages and moves. spans: see ``service_gaps.interruptions``.

    If a move fails, the database stays where it is, and mounted.
    """
    known = plan["databases"]
    gaps: dict[str, list[tuple[Gap, str]]] = {name: [] for name in known}
    moves = dict.fromkeys(known, 0)
    steps = plan["steps"]
    for step in steps:
        where, span = f"{step['cluster']}/{step['object']}", spans.get(step["index"])
        if step["step"] in DATABASE_MOVES and where in gaps and span and span.done:
            gaps[where].append((Gap(span.began, span.ended), str(step["phase"])))
            moves[where] += 1
    for name, each in known.items():
        if each.get("only_on"):
            own = [step for step in steps if step["host"] == each["only_on"]]
            gaps[name] += [(gap, "update") for gap in of_host(own, spans, None)]
    return {name: Switchovers(of_database, moves[name]) for name, of_database in gaps.items()}


def groups_of(databases: Iterable[str]) -> set[str]:
    """Return the availability groups of these databases ("DAG/DATABASE")."""
    return {name.partition("/")[0] for name in databases}


def place(turn: Turn | RecordedTurn, databases: Iterable[str]) -> str:
    """Return to which cluster or availability group the host of a turn belongs, in words. Empty if to none."""
    if not turn["cluster"]:
        return ""
    if turn["cluster"] in groups_of(databases):
        return f"member of {turn['cluster']}"
    return f"node {turn['node']} of the cluster {turn['cluster']}"


def merge_databases(databases: Mapping[str, Availability]) -> dict[str, Availability]:
    """Return the databases of the record for a page. Those of a group with many databases are one entry.

    Phases are left out, because no database is moved only as a test.
    """
    shown: dict[str, Availability] = {}
    databases = {
        name: {**each, "outages": [_without_phase(outage) for outage in each["outages"]]}
        for name, each in databases.items()
    }
    for group in sorted(groups_of(databases)):
        of_group = {name: each for name, each in databases.items() if name.startswith(f"{group}/")}
        if len(of_group) <= MANY:
            shown |= {name: each.copy() for name, each in of_group.items()}
            continue
        outages = sorted(
            (outage for each in of_group.values() for outage in each["outages"]), key=lambda one: one["from"]
        )
        moves = sum(each.get("moves", 0) for each in of_group.values())
        restarted = sorted({host for each in of_group.values() for host in each.get("unmeasured", ())})
        merged: Availability = {"outages": outages, "moves": moves}
        if reasons := [each["not_known"] for each in of_group.values() if "not_known" in each]:
            merged["not_known"] = reasons[0]
        shown[f"{group} ({len(of_group)} databases)"] = {**merged, "unmeasured": restarted} if restarted else merged
    return shown


def _without_phase(outage: RecordedOutage) -> RecordedOutage:
    shown = outage.copy()
    shown.pop("phase", None)
    return shown


def active_again(steps: Sequence[RecordedStep]) -> list[str]:
    """Return lines with the databases that were moved home at the end, by the member on which they are active now."""
    ends: dict[tuple[str, str], list[str]] = {}
    for step in steps:
        active = (step.get("after") or {}).get("active")
        if step["step"] == "move_database_home" and step["status"] == "ok" and active:
            ends.setdefault((str(step["cluster"]), str(active)), []).append(str(step["object"]))
    return [
        f"{group}: {', '.join(names) if len(names) <= MANY else f'{len(names)} databases'} "
        f"{'is' if len(names) == 1 else 'are'} active on {member} again"
        for (group, member), names in sorted(ends.items())
    ]
