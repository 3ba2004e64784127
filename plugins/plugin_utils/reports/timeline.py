# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The timeline of a change record, with the positions of all parts in SVG units. The template only draws them."""

from typing import NotRequired, TypedDict, final

from ..formats import run_clock
from ..rolling.steps import step_definitions, title
from ..wording.durations import format_duration
from .data_format import Activity, RecordedOutage, RecordedStep
from .databases import merge_databases
from .recorded_steps import describe_duration
from .times import format_zone, local_time, parse_time, seconds_between

WIDTH = 1000.0
GUTTER = 190.0
"""The space for the labels, left of the lanes."""
RIGHT_MARGIN = 14.0
TOP_MARGIN = 26.0
LANE_HEIGHT = 22.0
BAR_HEIGHT = 13.0
HEADING_HEIGHT = 24.0
LONGEST_LABEL = 27
"""Longest label in characters that fits next to the lanes. A longer one is shortened, and shown in full as a
tooltip."""

TICK_INTERVALS = (5, 10, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 21600, 43200, 86400, 604800)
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


class Timeline(TypedDict):
    """The whole timeline."""

    width: float
    height: float
    top: float
    bottom: float
    ticks: list[Tick]
    rows: list[Heading | Lane]
    day: str
    zone: str
    """Empty if the times count from the start."""
    legend: list[dict[str, str]]


def draw_timeline(record: Activity, *, relative: bool = False) -> Timeline | None:
    """Return axis, lanes and bars of the timeline, or None if there is nothing to draw.

    relative: whether times count from midnight of an imaginary first day, like those of a plan without a window.

    Each load-balanced pool, virtual server and database has a lane with its outages. Below them, each host has a lane
    with its steps and, as thin lines, its outages.
    """
    steps = [step for step in record["steps"] if step["status"] in ("ok", "failed", "ignored", "unfinished")]
    if record["check_mode"] or not steps:
        return None

    times = [time for step in steps for time in (step["started"], step["ended"])]
    servers = record["servers"]
    pools = {f"{name} ({', '.join(pool['hosts'])})": pool for name, pool in record["sets"].items()}
    pools_and_virtual_servers = pools | record["virtual_servers"]
    databases = merge_databases(record["databases"])
    for entry in (*pools_and_virtual_servers.values(), *databases.values(), *servers.values()):
        times += [time for outage in entry["outages"] for time in (outage["from"], outage["to"]) if time]
    scale = _Scale(min(times), max(times))

    rows: list[Heading | Lane] = []
    y = TOP_MARGIN
    first_heading = "Load-balanced pools and virtual servers" if pools else "Virtual servers"
    for heading, entries in ((first_heading, pools_and_virtual_servers), ("Databases", databases)):
        if not entries:
            continue
        rows.append({"heading": heading, "y": y + 15})
        y += HEADING_HEIGHT
        for name, entry in entries.items():
            rows.append(_lane(name, y, [_outage_bar(name, outage, scale, y) for outage in entry["outages"]]))
            y += LANE_HEIGHT

    rows.append({"heading": "Servers", "y": y + 15})
    y += HEADING_HEIGHT
    for host in _list_hosts(record, steps):
        bars = [_step_bar(step, scale, y) for step in steps if _host_of_step(step) == host]
        if servers.get(host):
            bars += [_outage_line(host, outage, scale, y) for outage in servers[host]["outages"]]
        rows.append(_lane(host, y, bars))
        y += LANE_HEIGHT

    used_kinds = {drawn_bar["kind"] for row in rows if "bars" in row for drawn_bar in row["bars"]}
    return {
        "width": WIDTH,
        "height": y + 30,
        "top": TOP_MARGIN - 4,
        "bottom": y + 2,
        "ticks": scale.ticks(),
        "rows": rows,
        "day": "h:mm after the start" if relative else scale.day(),
        "zone": "" if relative else format_zone(scale.begin, scale.end),
        "legend": [{"kind": kind, "text": text} for kind, text in LEGEND if kind in used_kinds],
    }


def _list_hosts(record: Activity, steps: list[RecordedStep]) -> list[str]:
    """Return the hosts with steps: first those without a turn, then the others in the order of their turns."""
    with_turns = list(dict.fromkeys(turn["host"] for turn in record["turns"]))
    with_steps = {_host_of_step(step) for step in steps}
    return sorted(with_steps - set(with_turns)) + [host for host in with_turns if host in with_steps]


def _host_of_step(step: RecordedStep) -> str:
    """Return the host on which a step is done. That of a rescue has only the one that sent the command."""
    return str(step.get("place") or step["host"])


def _lane(name: str, y: float, bars: list[Bar]) -> Lane:
    # Keep both ends of a name: hosts differ at the beginning, numbered nodes and virtual servers at the end.
    label = name if len(name) <= LONGEST_LABEL else f"{name[: LONGEST_LABEL - 16]}…{name[-15:]}"
    return {"label": label, "title": name, "y": y, "text_y": y + 14.5, "height": LANE_HEIGHT, "bars": bars}


def _step_bar(step: RecordedStep, scale: _Scale, y: float) -> Bar:
    failed = step["status"] != "ok"
    details = describe_duration(step)
    if failed:
        details += ", no result" if step["status"] == "unfinished" else ", failed"
    text = step.get("words") or f"{title(step['step'])}: {step['object']}"
    # The record may be of a later release, which has further steps.
    kind = step_definitions()[step["step"]]["kind"] if step["step"] in step_definitions() else "check"
    return scale.make_bar(step["started"], step["ended"], y, kind=kind, title=f"{text} ({details})", failed=failed)


def _outage_line(host: str, outage: RecordedOutage, scale: _Scale, y: float) -> Bar:
    """Return an outage as a thin line below the steps of its host."""
    return {**_outage_bar(host, outage, scale, y), "y": y + 18, "height": 2.5, "text": ""}


def _outage_bar(name: str, outage: RecordedOutage, scale: _Scale, y: float) -> Bar:
    end = outage["to"] or scale.end
    downtime = format_duration(seconds_between(outage["from"], end))
    if outage.get("end_unknown"):
        downtime = f"at least {downtime}"
    tooltip = f"{name} was unavailable for {downtime}"
    if not outage["to"]:
        tooltip += ", and still is at the end of the record"
    drawn_bar = scale.make_bar(outage["from"], end, y, kind="outage", title=tooltip, failed=not outage["to"])
    has_room_for_text = drawn_bar["width"] > 8 * len(downtime)
    return {**drawn_bar, "text": downtime if has_room_for_text else ""}


class _Scale:
    """Converts times into x coordinates."""

    def __init__(self, begin: str, end: str) -> None:
        self.begin = begin
        self.end = end
        self.seconds = max(seconds_between(begin, end), 1.0)

    def x(self, time: str) -> float:
        """Return the x coordinate of a time."""
        share = min(1.0, seconds_between(self.begin, time) / self.seconds)
        return round(GUTTER + share * (WIDTH - RIGHT_MARGIN - GUTTER), 2)

    def make_bar(self, begin: str, end: str, y: float, *, kind: str, title: str, failed: bool) -> Bar:
        """Return a bar from one time to another, wide enough to be visible."""
        x = self.x(begin)
        width = max(2.0, round(self.x(max(begin, end)) - x, 2))
        return {
            "x": min(x, WIDTH - RIGHT_MARGIN - width),
            "y": y + 4,
            "width": width,
            "height": BAR_HEIGHT,
            "kind": kind,
            "title": title,
            "failed": failed,
        }

    def day(self) -> str:
        """Return the day or days, for the axis."""
        first = local_time(self.begin)
        last = local_time(self.end)
        if first.date() == last.date():
            return first.strftime("%d %B %Y")
        if (first.year, first.month) == (last.year, last.month):
            return f"{first:%d}-{last:%d %B %Y}"
        return f"{first:%d %b} - {last:%d %b %Y}"

    def ticks(self) -> list[Tick]:
        """Return the labels of the axis: round times, at most ten."""
        interval = next((tick for tick in TICK_INTERVALS if self.seconds / tick <= 9), TICK_INTERVALS[-1])
        first = local_time(self.begin)
        midnight = first.replace(hour=0, minute=0, second=0, microsecond=0).timestamp()
        number = int((first.timestamp() - midnight) // interval) + 1
        ticks: list[Tick] = []
        while True:
            at = run_clock.at(midnight + number * interval)
            x = self.x(at.isoformat())
            if at.timestamp() > parse_time(self.end).timestamp() or len(ticks) > 12:
                return ticks
            ticks.append({"x": x, "text": at.strftime(_tick_format(interval))})
            number += 1


def _tick_format(interval_seconds: int) -> str:
    if interval_seconds >= 86400:
        return "%d %b"
    return "%H:%M:%S" if interval_seconds < 60 else "%H:%M"
