# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The estimated time of each part of a plan, from the durations of the steps.

The hosts of a wave are updated in parallel, the steps of a host follow each other, and a wave begins when the previous
one has ended. Steps that may not be necessary (``unpredictable``) are counted, so the run is rather earlier than the
estimate.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence

from ..rolling.data_format import Plan, Step, Turn
from ..rolling.steps import MOVES
from .data_format import Completion, OperatorTime, Period, Schedule, ScheduledOutage
from .databases import switchovers
from .durations import estimate
from .group_completion import ends
from .service_gaps import Gap, Span, interruptions

BY_HAND = {"upgrade_connector": "setup", "upgrade_virtual_server": "upgrade"}
"""Step word -> key in the plan's ``by_hand`` that says whether an operator does it."""

SAYS_ITSELF = ("update_addon", "prepare_directory")
"""Steps that say themselves whether an operator does them."""


def make_schedule(plan: Plan, minutes: Mapping[str, float], known: Mapping[str, float] | None = None) -> Schedule:
    """Return the estimate, in seconds from the first step on.

    minutes, known: see ``durations.estimate``.
    """
    clock = _Clock(minutes, known or {})
    began = clock.in_parallel((part["steps"] for part in ends(plan, None).values()), 0.0)
    ended = clock.in_parallel(plan["prepare"].values(), began)
    prepare: Period = {"from": began, "to": ended}
    waves: list[Period] = []
    for number, wave in enumerate(plan["waves"]):
        began = ended
        after = {part.get("by", part["host"]): part["steps"] for part in ends(plan, number).values()}
        ended = clock.wave([plan["turns"][host] for host in wave], plan["sets"], began, after)
        waves.append({"from": began, "to": ended})
    homeward = [clock.times[step["index"]] for part in plan["finish"].values() for step in part["steps"]]
    steps = sorted(plan["steps"], key=lambda step: (clock.times[step["index"]]["from"], step["index"]))
    spans = {index: Span(time["from"], time["to"]) for index, time in clock.times.items()}
    away = interruptions(plan, spans, 0.0)
    return {
        "steps": [clock.times[step["index"]] for step in plan["steps"]],
        "prepare": prepare,
        "waves": waves,
        "finish": {
            "from": min((time["from"] for time in homeward), default=ended),
            "to": max((time["to"] for time in homeward), default=ended),
        },
        "outages": _outages(steps, clock.times, plan["outages"]),
        "databases": {
            name: [{"from": gap.begin, "to": gap.end, "part": phase} for gap, phase in database.gaps]
            for name, database in switchovers(plan, spans).items()
        },
        "servers": _during_update(away["servers"]),
        "sets": _during_update(away["sets"]),
        "persons": _persons(plan, steps, clock.times),
        "done": _completion_times(plan, steps, clock.times),
        "seconds": ended,
        "measured": bool(known),
    }


def _during_update(away: Mapping[str, Sequence[Gap]]) -> dict[str, list[ScheduledOutage]]:
    return {name: [{"from": gap.begin, "to": gap.end, "part": "update"} for gap in gaps] for name, gaps in away.items()}


def turn_steps(turn: Turn) -> list[Step]:
    """Return all steps of a turn in their order."""
    steps = list(turn["steps"])
    for server in turn["virtual_servers"]:
        steps += server["steps"]
    return [*steps, *turn["after"]]


class _Clock:
    """Gives each step its time."""

    def __init__(self, minutes: Mapping[str, float], known: Mapping[str, float]) -> None:
        self.minutes, self.known = minutes, known
        self.times: dict[int, Period] = {}

    def wave(
        self,
        turns: Sequence[Turn],
        sets: Collection[str],
        began: float,
        after: Mapping[str, Sequence[Step]],
    ) -> float:
        """Set the times of the steps of a wave, and return its end.

        sets: those whose members are updated together. They join again when all of them are updated. after: host -> the
        end of its cluster or availability group, which follows its turn.
        """
        parts = [[*turn_steps(turn), *after.get(turn["host"], [])] for turn in turns]
        if not any(turn["set"] in sets for turn in turns):
            return self.in_parallel(parts, began)
        joining = [[step for step in part if step["step"] == "join_rotation"] for part in parts]
        before = [[step for step in part if step["step"] != "join_rotation"] for part in parts]
        return self.in_parallel(joining, self.in_parallel(before, began))

    def in_parallel(self, parts: Iterable[Iterable[Step]], began: float) -> float:
        """Set the times of parts that run in parallel, and return when the last one ends."""
        latest = began
        for part in parts:
            now = began
            for step in part:
                end = now + estimate(step, self.minutes, self.known)
                self.times[step["index"]] = {"from": now, "to": end}
                now = end
            latest = max(latest, now)
        return latest


def _outages(
    steps: list[Step], times: Mapping[int, Period], servers: Iterable[str]
) -> dict[str, list[ScheduledOutage]]:
    """Return when each virtual server is offline: from ``take_offline`` to ``bring_online``, and during each move."""
    outages: dict[str, list[ScheduledOutage]] = {where: [] for where in servers}
    open_since: dict[str, float] = {}
    for step in steps:
        where, word, time = f"{step['cluster']}/{step.get('group')}", step["step"], times[step["index"]]
        if where not in outages:
            continue
        if word == "take_offline":
            open_since.setdefault(where, time["from"])
        elif word == "bring_online":
            began = open_since.pop(where, time["from"])
            outages[where].append({"from": began, "to": time["to"], "part": step["phase"]})
        elif (word in MOVES or word == "install_update") and where not in open_since:
            # The installer of Exchange 5.5 itself takes the group offline that its node owns.
            outages[where].append({"from": time["from"], "to": time["to"], "part": step["phase"]})
    return outages


def _completion_times(plan: Plan, steps: list[Step], times: Mapping[int, Period]) -> list[Completion]:
    """Return when the last step of each group ends and, if there are several sites, the last turn in each of them."""
    last: dict[tuple[str, str], float] = {}
    sites = plan["sites"]
    groups = {name.partition("/")[0] for name in plan["databases"]}
    for step in steps:
        places = []
        if cluster := step["cluster"]:
            part = "part of the " if cluster in plan["finish"] and plan["finish"][cluster].get("outside") else ""
            places.append((f"{part}availability group" if cluster in groups else "cluster", str(cluster)))
        if len({*sites.values()}) > 1 and step["host"] in sites and step["phase"] != "finish":
            places.append(("site", str(sites[step["host"]])))
        for place in places:
            last[place] = max(last.get(place, 0.0), times[step["index"]]["to"])
    return [{"what": what, "name": name, "at": at} for (what, name), at in last.items()]


def _persons(plan: Plan, steps: list[Step], times: Mapping[int, Period]) -> list[OperatorTime]:
    """Return when and where an operator is needed, and for which step."""
    return [
        {"at": times[step["index"]]["from"], "host": step.get("place", step["host"]), "index": step["index"]}
        for step in steps
        if _is_manual(step, plan)
    ]


def _is_manual(step: Step, plan: Plan) -> bool:
    """Return whether an operator does a step."""
    if step["step"] == "install_update":
        return step["object"] in plan["by_hand"]["updates"]
    if step["step"] in SAYS_ITSELF:
        return bool(step.get("by_hand"))
    return bool(plan["by_hand"].get(BY_HAND.get(step["step"], "")))
