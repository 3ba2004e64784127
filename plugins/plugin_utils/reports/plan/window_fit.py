# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plan in its maintenance window: the clock time of each part, and the servers that will not fit."""

from collections.abc import Collection, Mapping
from datetime import UTC, datetime, tzinfo
from zoneinfo import ZoneInfo

from ...formats import run_clock
from ...rolling.data_format import Plan, turn_steps
from ...wording.durations import format_offset
from ...wording.lists import summarise_names
from ..data_format import Schedule, WindowFit
from .group_completion import period_of_steps


def find_late_servers(plan: Plan, schedule: Schedule, seconds: float) -> list[str]:
    """Return the servers whose update would start more than ``seconds`` after the first step."""
    waves = zip(plan["waves"], schedule["waves"], strict=True)
    return [host for wave, period in waves if period["from"] >= seconds for host in wave]


def fit_into_window(
    plan: Plan,
    schedule: Schedule,
    window_texts: tuple[str, str, str],
    begins: datetime,
    seconds: float | None,
    under_way: Collection[str] = (),
) -> WindowFit:
    """Return the key ``window`` of a schedule; docs/plan.schema.json describes it.

    * window_texts: its start, end and length.
    * begins: the time of the first step, without a zone if it is that of the control node.
    * seconds: from then to the end of the window.
    * under_way: the servers whose interrupted update is finished at any time.
    """
    start, end, length = window_texts
    seconds_left = float("inf") if seconds is None else seconds
    late = [host for host in find_late_servers(plan, schedule, seconds_left) if host not in under_way]

    overrun = {}
    for wave in plan["waves"]:
        for host in wave:
            step_ends = [schedule["steps"][step["index"]]["to"] for step in turn_steps(plan["turns"][host])]
            updated_at = max(step_ends, default=0.0)
            if updated_at > seconds_left and host not in late:
                overrun[host] = updated_at

    failbacks = [period_of_steps(finish["steps"], schedule) for finish in plan["finish"].values() if finish["steps"]]
    return {
        "start": start,
        "end": end,
        "length": length,
        "begins": (begins if begins.tzinfo else begins.astimezone()).isoformat(timespec="seconds"),
        "zone": _zone_name(begins),
        "seconds": seconds,
        "late": late,
        "failback_late": any(failback["from"] >= seconds_left for failback in failbacks),
        "overrun": overrun,
    }


def _zone_name(time: datetime) -> str | None:
    """Return the name of a time's zone: "" for that of the control node, and None for a fixed offset."""
    if isinstance(time.tzinfo, ZoneInfo):
        return time.tzinfo.key
    return None if time.tzinfo else ""


class Clock:
    """Writes the times of a schedule: as clock times if it has a window that has not ended, else from its start."""

    def __init__(self, schedule: Schedule) -> None:
        window = schedule.get("window")
        self.zone: tzinfo | None = None
        """The time zone of the window. None is that of the control node."""
        self.begins: float | None = None
        """The first step in epoch seconds, or None if times count from it."""
        self.unit = "h:mm after the start"
        self.short_unit = "h:mm"
        if not window:
            return

        begins = datetime.fromisoformat(window["begins"])
        if window["zone"] is None:
            # The window has a fixed offset.
            self.zone = begins.tzinfo
        elif window["zone"]:
            self.zone = ZoneInfo(window["zone"])

        if window["seconds"] is None or window["seconds"] > 0:
            self.begins = begins.timestamp()
            self.short_unit = run_clock.zone_name(
                self._to_nearest_minute(self.begins), self._to_nearest_minute(self.begins + schedule["seconds"])
            )
            self.unit = f"clock time, {self.short_unit}"

    def __call__(self, seconds: float) -> str:
        """Return the time that is so many seconds after the first step."""
        return (
            format_offset(seconds) if self.begins is None else f"{self._to_nearest_minute(self.begins + seconds):%H:%M}"
        )

    def _to_nearest_minute(self, seconds: float) -> datetime:
        return datetime.fromtimestamp(round(seconds / 60) * 60, UTC).astimezone(self.zone)


def describe_window(window: WindowFit | Mapping[str, str] | None) -> str:
    """Return both ends of the window and its length, or an empty text without one."""
    if not window:
        return ""
    if window["start"] and window["end"]:
        # Files of earlier releases have no length.
        length = f" ({window.get('length')})" if window.get("length") else ""
        return f"{window['start']} to {window['end']}{length}"
    if window["start"]:
        return f"from {window['start']}, without an end"
    return f"until {window['end']}" if window["end"] else ""


def describe_fit(schedule: Schedule) -> list[str]:
    """Return sentences on whether the plan fits into its window. Empty without one."""
    window = schedule.get("window")
    if not window:
        return []

    clock = Clock(schedule)
    period = f"from {clock(0)} to about {clock(schedule['seconds'])}"
    if window["seconds"] is None:
        return [f"The run takes {period}."]
    if window["seconds"] <= 0:
        return ["The maintenance window has ended. Work in progress is finished, and nothing else starts."]
    if schedule["seconds"] <= window["seconds"]:
        return [f"The run fits: {period}."]

    sentences = [f"The run does not fit: it would take {period}."]
    if overrun := window["overrun"]:
        until = clock(max(overrun.values()))
        sentences.append(f"Still being updated after its end, until about {until}: {summarise_names([*overrun])}.")
    if window["late"]:
        sentences.append(f"Probably left for the next window: {summarise_names(window['late'])}.")
    elif window["failback_late"]:
        sentences.append("The failback is probably left for the next window.")
    return sentences


def window_lines(schedule: Schedule) -> list[str]:
    """Return the window and the fit for the terminal."""
    window = describe_window(schedule.get("window"))
    return [f"Maintenance window: {window}", *(f"  {text}" for text in describe_fit(schedule))] if window else []
