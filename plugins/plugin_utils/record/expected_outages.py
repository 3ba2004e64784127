# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The expected effects of a plan on people: outages, and the work of the operator."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import NotRequired, TypedDict

from ..rolling.data_format import Plan, Step
from ..updates.procedures import ADDONS, PROCEDURES
from .data_format import OperatorTime, Period, Schedule, ScheduledOutage
from .times import duration

MANY = 6
"""If there are more names than this, the others are counted."""
MOVING = "no mailbox access during the switchover"


class Affected(TypedDict):
    """A pool, a server, a virtual server or a database with its expected outages."""

    name: str
    what: str
    """What its users miss."""
    outages: list[ScheduledOutage]
    seconds: NotRequired[float]
    """Their sum, which is added last."""


class OutageEvent(Period):
    """One outage, or several at the same time, in words."""

    words: str


class ManualStep(OperatorTime):
    """The work of an operator, in words."""

    words: str


def outages(plan: Plan, schedule: Schedule) -> list[Affected]:
    """Return the expected outages in the order of their beginning.

    A load-balanced set of which a member always serves has a row without outages.
    """
    rows: list[Affected] = []
    for name, periods in schedule["sets"].items():
        members = plan["load_balanced"][name]
        what = f"{_web(plan, members)}: the whole load-balanced pool is being updated"
        rows.append({"name": f"{name} ({summarise_names(members)})", "what": what, "outages": periods})
    for name, periods in schedule["servers"].items():
        front = plan["turns"][name]["role"].endswith("_frontend")
        what = f"{_web(plan, [name])} through it" if front else "no mail: the Exchange services are stopped"
        if periods:
            rows.append({"name": name, "what": what, "outages": periods})
    for name, periods in schedule["outages"].items():
        if periods:
            rows.append({"name": name, "what": "no mail: the virtual server is offline", "outages": periods})
    for name, periods in schedule["databases"].items():
        if periods:
            alone = (plan["databases"][name]).get("only_on")
            what = f"no mail: the only copy of the database is on {alone}" if alone else MOVING
            rows.append({"name": name, "what": what, "outages": [{**each, "part": "update"} for each in periods]})
    for row in rows:
        row["seconds"] = sum(each["to"] - each["from"] for each in row["outages"])
    return sorted(rows, key=lambda row: min((each["from"] for each in row["outages"]), default=float("inf")))


def _web(plan: Plan, members: Sequence[str]) -> str:
    """Return what users miss without front-ends."""
    roles = {plan["turns"][host]["role"] for host in members if host in plan["turns"]}
    mobile = any(procedure.mobile and procedure.front_end in roles for procedure in PROCEDURES.values())
    return f"no Outlook Web Access{' and no mobile access' if mobile else ''}"


def events(rows: Sequence[Affected]) -> list[OutageEvent]:
    """Return single outages in the order of their beginning.

    Servers that are away for the same reason at the same time are one event, and so are databases that move directly
    one after the other.
    """
    together: dict[tuple[float, float, str], list[str]] = {}
    for row in rows:
        if row["what"] == MOVING:
            continue
        for each in row["outages"]:
            test = " (failover test, failback)" if each["part"] == "finish" else ""
            together.setdefault((each["from"], each["to"], row["what"] + test), []).append(row["name"])
    combined: list[OutageEvent] = [
        {
            "from": begin,
            "to": end,
            "words": f"{summarise_names(names)}, for {format_estimate(end - begin)}: {what.replace(':', ',')}",
        }
        for (begin, end, what), names in together.items()
    ]
    return sorted([*combined, *_moving(rows)], key=lambda event: (event["from"], event["to"], event["words"]))


def _moving(rows: Sequence[Affected]) -> Iterator[OutageEvent]:
    """Yield the moves of databases. Moves in the same group that directly follow each other are one event."""
    moves = [
        (row["name"].partition("/")[0], each["from"], each["to"], row["name"])
        for row in rows
        if row["what"] == MOVING
        for each in row["outages"]
    ]
    runs: list[tuple[str, list[tuple[str, float, float, str]]]] = []
    for move in sorted(moves):
        if runs and runs[-1][0] == move[0] and runs[-1][1][-1][2] >= move[1]:
            runs[-1][1].append(move)
        else:
            runs.append((move[0], [move]))
    for unused, run in runs:
        longest = max(end - begin for unused_group, begin, end, unused_name in run)
        each = "" if len(run) == 1 else " each"
        took = format_estimate(longest) if longest >= 60 else "under 1 min"
        words = f"{summarise_names([name for *unused_times, name in run])}, for {took}{each}: {MOVING}"
        yield {"from": run[0][1], "to": run[-1][2], "words": words}


def persons(plan: Plan, schedule: Schedule) -> Iterator[ManualStep]:
    """Yield the work of the operator."""
    titles = {entry["id"]: entry["title"] for entry in plan["entries"]}
    for person in schedule["persons"]:
        yield {**person, "words": _by_hand(plan["steps"][person["index"]], titles)}


def _by_hand(step: Step, titles: Mapping[str, str]) -> str:
    if step["step"] == "upgrade_virtual_server":
        group = step["object"]
        return f'In Cluster Administrator on {step["node"]}: "Upgrade Exchange Virtual Server" on the group {group}'
    if step["step"] == "upgrade_connector":
        otherwise = "unless you have configured a command for it"
        return f"Run the setup of the Active Directory Connector on {step['host']}, {otherwise}"
    if step["step"] == "prepare_directory":
        update = titles.get(step["object"], step["object"])
        return f"Prepare Active Directory for {update}, as a member of {step['rights']}"
    what = {**ADDONS, **titles}.get(step["object"], step["object"])
    return f"Run the setup of {what} on {step['host']}"


def summarise_names(names: Sequence[str]) -> str:
    """Return names for a sentence. Of many names it has the first ones, and the number of the others."""
    return ", ".join(names) if len(names) <= MANY else f"{', '.join(names[:3])} and {len(names) - 3} others"


def format_offset(seconds: float) -> str:
    """Return a time since the beginning in hours and minutes: 0:05, 1:20."""
    minutes = round(seconds / 60)
    return f"{minutes // 60}:{minutes % 60:02d}"


def format_estimate(seconds: float) -> str:
    """Return an expected duration in whole minutes."""
    return duration(max(60, round(seconds / 60) * 60))
