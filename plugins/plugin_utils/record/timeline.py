# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The timeline of a change record, with the positions of all parts in SVG units. The template only draws them."""

from __future__ import annotations

from typing import NotRequired, TypedDict, final

from ..formats import run_clock
from ..rolling.steps import step_words, title
from .data_format import Activity, RecordedOutage, RecordedStep
from .databases import merge_databases
from .times import duration, local, moment, seconds_between, zone_words

WIDTH, GUTTER, RIGHT = 1000.0, 190.0, 14.0
LANE, BAR, TOP, HEADING = 22.0, 13.0, 26.0, 24.0
LABEL = 27
"""Longest label in characters that fits next to the lanes. A longer one is shortened, and shown in full as a
tooltip."""

TICKS = (5, 10, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 21600, 43200, 86400, 604800)
"""Possible distances between the labels of the axis, in seconds. The first one with few enough labels is used."""

LEGEND = (
    ("outage", "outage"),
    ("install", "installation"),
    ("restart", "restart"),
    ("service", "services"),
    ("move", "switchover, move, load balancer"),
    ("switch", "stopping and starting"),
    ("upgrade", "upgrade of a virtual server"),
    ("prepare", "preparation"),
    ("check", "check"),
)
"""Colours and their texts. The ``kind`` of a step in rolling/data/steps.yml is one of them."""


class Bar(TypedDict):
    """A step or an outage in a lane."""

    x: float
    y: float
    width: float
    height: float
    kind: str
    """Its colour: see ``LEGEND``."""
    title: str
    failed: bool
    text: NotRequired[str]
    """Of an outage: its duration, if the bar is wide enough."""


@final
class Lane(TypedDict):
    """The row of a server, a pool, a virtual server or a database."""

    label: str
    title: str
    y: float
    text_y: float
    height: float
    bars: list[Bar]


@final
class Heading(TypedDict):
    """The row above the lanes of one kind."""

    heading: str
    y: float


class Tick(TypedDict):
    """A label of the axis."""

    x: float
    text: str


class Picture(TypedDict):
    """The whole timeline."""

    width: float
    height: float
    gutter: float
    left: float
    right: float
    top: float
    bottom: float
    ticks: list[Tick]
    rows: list[Heading | Lane]
    day: str
    zone: str
    """Empty if the times count from the start."""
    legend: list[dict[str, str]]


def picture(record: Activity, *, relative: bool = False) -> Picture | None:
    """Return axis, lanes and bars of the timeline, or None if there is nothing to draw.

    relative: whether times count from midnight of an imaginary first day, like those of a plan without a window.

    Each load-balanced set, virtual server and database has a lane with its outages. Below them, each host has a lane
    with its steps and, as thin lines, its outages.
    """
    steps = [step for step in record["steps"] if step["status"] in ("ok", "failed", "ignored")]
    if record["check_mode"] or not steps:
        return None
    times = [time for step in steps for time in (step["started"], step["ended"])]
    sets, servers = record["sets"], record["servers"]
    serving = {**{f"{name} ({', '.join(each['hosts'])})": each for name, each in sets.items()}}
    serving |= record["virtual_servers"]
    databases = merge_databases(record["databases"])
    for server in (*serving.values(), *databases.values(), *servers.values()):
        times += [time for outage in server["outages"] for time in (outage["from"], outage["to"]) if time]
    scale = _Scale(min(times), max(times))
    rows: list[Heading | Lane] = []
    y = TOP
    heading = f"{'Load-balanced pools and virtual' if sets else 'Virtual'} servers"
    for kind, lanes in ((heading, serving), ("Databases", databases)):
        rows += [Heading(heading=kind, y=y + 15)] if lanes else []
        y += HEADING if lanes else 0
        for name, server in lanes.items():
            rows.append(_lane(name, y, [_outage(name, outage, scale, y) for outage in server["outages"]]))
            y += LANE
    rows.append({"heading": "Servers", "y": y + 15})
    y += HEADING
    for host in _hosts(record, steps):
        bars = [_bar(step, scale, y) for step in steps if _place(step) == host]
        away = [_outage(host, outage, scale, y) for outage in (servers.get(host) or {"outages": []})["outages"]]
        rows.append(_lane(host, y, bars + [line | {"y": y + 18, "height": 2.5, "text": ""} for line in away]))
        y += LANE
    used = {drawn["kind"] for row in rows if "bars" in row for drawn in row["bars"]}
    return {
        "width": WIDTH,
        "height": y + 30,
        "gutter": GUTTER,
        "left": GUTTER,
        "right": WIDTH - RIGHT,
        "top": TOP - 4,
        "bottom": y + 2,
        "ticks": scale.ticks(),
        "rows": rows,
        "day": "h:mm after the start" if relative else scale.day(),
        "zone": "" if relative else zone_words(scale.begin, scale.end),
        "legend": [{"kind": kind, "text": text} for kind, text in LEGEND if kind in used],
    }


def _hosts(record: Activity, steps: list[RecordedStep]) -> list[str]:
    """Return the hosts with steps: first those without a turn, then the others in the order of their turns."""
    order = list(dict.fromkeys(turn["host"] for turn in record["turns"]))
    seen = {_place(step) for step in steps}
    return sorted(seen - set(order)) + [host for host in order if host in seen]


def _place(step: RecordedStep) -> str:
    """Return the host on which a step is done. Records of earlier versions only have the one that sent the command."""
    return str(step.get("place") or step["host"])


def _lane(name: str, y: float, bars: list[Bar]) -> Lane:
    # Keep both ends of a name: hosts differ at the beginning, numbered nodes and virtual servers at the end.
    label = name if len(name) <= LABEL else f"{name[: LABEL - 16]}…{name[-15:]}"
    return {"label": label, "title": name, "y": y, "text_y": y + 14.5, "height": LANE, "bars": bars}


def _bar(step: RecordedStep, scale: _Scale, y: float) -> Bar:
    took = duration(seconds_between(step["started"], step["ended"]))
    said = step.get("words") or f"{title(step['step'])}: {step['object']}"
    words = f"{said} ({took}{', failed' if step['status'] != 'ok' else ''})"
    # The record may be of a later release, which has further steps.
    kind = step_words()[step["step"]]["kind"] if step["step"] in step_words() else "check"
    return scale.stretch(step["started"], step["ended"], y, kind=kind, title=words, failed=step["status"] != "ok")


def _outage(name: str, outage: RecordedOutage, scale: _Scale, y: float) -> Bar:
    end = outage["to"] or scale.end
    took = duration(seconds_between(outage["from"], end))
    if outage.get("end_unknown"):
        took = f"at least {took}"
    words = f"{name} was unavailable for {took}" + ("" if outage["to"] else ", and still is at the end of the record")
    drawn = scale.stretch(outage["from"], end, y, kind="outage", title=words, failed=not outage["to"])
    return {**drawn, "text": took if drawn["width"] > 8 * len(took) else ""}


class _Scale:
    """Converts times into x coordinates."""

    def __init__(self, begin: str, end: str) -> None:
        self.begin, self.end = begin, end
        self.span = max(seconds_between(begin, end), 1.0)

    def x(self, time: str) -> float:
        """Return the x coordinate of a time."""
        share = min(1.0, seconds_between(self.begin, time) / self.span)
        return round(GUTTER + share * (WIDTH - RIGHT - GUTTER), 2)

    def stretch(self, begin: str, end: str, y: float, *, kind: str, title: str, failed: bool) -> Bar:
        """Return a bar from one time to another, wide enough to be visible."""
        x = self.x(begin)
        width = max(2.0, round(self.x(max(begin, end)) - x, 2))
        return {
            "x": min(x, WIDTH - RIGHT - width),
            "y": y + 4,
            "width": width,
            "height": BAR,
            "kind": kind,
            "title": title,
            "failed": failed,
        }

    def day(self) -> str:
        """Return the day or days, for the axis."""
        first, last = local(self.begin), local(self.end)
        if first.date() == last.date():
            return first.strftime("%d %B %Y")
        if (first.year, first.month) == (last.year, last.month):
            return f"{first:%d}-{last:%d %B %Y}"
        return f"{first:%d %b} - {last:%d %b %Y}"

    def ticks(self) -> list[Tick]:
        """Return the labels of the axis: round times, at most ten."""
        apart = next((tick for tick in TICKS if self.span / tick <= 9), TICKS[-1])
        first = local(self.begin)
        midnight = first.replace(hour=0, minute=0, second=0, microsecond=0).timestamp()
        number = int((first.timestamp() - midnight) // apart) + 1
        marks: list[Tick] = []
        while True:
            at = run_clock.at(midnight + number * apart)
            x = self.x(at.isoformat())
            if at.timestamp() > moment(self.end).timestamp() or len(marks) > 12:
                return marks
            text = at.strftime("%d %b" if apart >= 86400 else "%H:%M:%S" if apart < 60 else "%H:%M")
            marks.append({"x": x, "text": text})
            number += 1
