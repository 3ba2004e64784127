# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The durations of steps: measured in the records of earlier runs, else from the update's data, else typical ones.

Checks are no steps, so their time is what a record shows between its steps. Only estimates use all this, never a
decision.
"""

from collections.abc import Iterable, Mapping
from operator import itemgetter
from statistics import median, quantiles
from typing import Any

from ...formats.states import StepName
from ...rolling.data_format import Step
from ...rolling.steps import duration
from ..times import seconds_between

_DEPEND_ON_UPDATE: frozenset[StepName] = frozenset(
    {"install_update", "stage_package", "upgrade_connector", "update_addon"}
)
"""Steps whose duration depends on the update. They are measured for each update."""

CHECKS = "checks"
"""The key for the time that one wave needs beside its steps."""

_LONGEST_LAST_CHECKS = 600.0
"""Seconds. What takes longer after the last step, such as a backup in the hook ``after_run``, delays no wave."""

Durations = dict[str, float]
"""``duration_key`` of a step, or ``CHECKS`` -> seconds."""


def duration_key(step_name: str, step_object: str, *, upgrades: bool = False) -> str:
    """Return the key of a measured duration: the name of the step, with the update if the duration depends on it.

    upgrades: whether a virtual server and its databases are upgraded with the step, which takes longer.
    """
    if upgrades:
        return f"{step_name}, upgrading"
    return f"{step_name} {step_object}" if step_name in _DEPEND_ON_UPDATE else step_name


def median_durations(records: Iterable[Mapping[str, Any]]) -> Durations:
    """Return the median duration of each kind of step in these change records, and that of the checks, in seconds.

    The checks get their upper quartile: later waves have more of them, and one long wait must not count for every wave.
    Records in check mode, steps that have changed nothing, and failed steps do not count. Other files have no steps and
    add nothing.
    """
    measured: dict[str, list[float]] = {}
    checks: list[float] = []
    for record in records:
        if record.get("check_mode") or not isinstance(record.get("steps"), list):
            continue
        for step in record["steps"]:
            if step.get("changed") and step.get("status") == "ok" and step.get("started") and step.get("ended"):
                seconds = seconds_between(str(step["started"]), str(step["ended"]))
                key = duration_key(str(step["step"]), str(step["object"]), upgrades=bool(step.get("upgrades")))
                measured.setdefault(key, []).append(seconds)
        checks += _check_seconds_by_wave(record)
    durations = {key: float(median(values)) for key, values in sorted(measured.items())}
    return durations | ({CHECKS: quantiles(checks, method="inclusive")[-1]} if checks else {})


def _check_seconds_by_wave(record: Mapping[str, Any]) -> list[float]:
    """Return for each wave of a record the longest time that a server has spent on anything but changes.

    That is checks, mail tests and custom tasks. It counts from the end of the server or step that it has waited for.
    The first wave follows no update, so it gets the checks after the last one. A server with a problem does not count,
    nor do the front-ends of a pool up to Exchange 2003, which wait for each other's steps.
    """
    waves = {turn["host"]: turn["wave"] for turn in record.get("turns", ())}
    steps = sorted(
        (step for step in record["steps"] if step.get("started") and step.get("ended")), key=itemgetter("started")
    )
    turns: dict[str, list[Mapping[str, Any]]] = {}
    ends = []
    for step in steps:
        if step.get("host") in waves and step.get("phase") not in ("prepare", "finish"):
            turns.setdefault(step["host"], []).append(step)
        else:
            ends.append(step["ended"])
    ends += [turn[-1]["ended"] for turn in turns.values()]

    failed = {problem.get("host") for problem in record.get("problems", ())}
    longest: dict[int, float] = {}
    for host, turn in turns.items():
        names = {step["step"] for step in turn}
        if host not in failed and ("begin_maintenance" in names or "leave_rotation" not in names):
            began = max((end for end in ends if end <= turn[0]["started"]), default=turn[0]["started"])
            changing = sum(seconds_between(step["started"], step["ended"]) for step in turn if step.get("changed"))
            seconds = seconds_between(began, turn[-1]["ended"]) - changing
            longest[waves[host]] = max(longest.get(waves[host], 0.0), seconds)

    if longest and record.get("outcome") == "done":
        longest[min(longest)] += min(seconds_between(max(ends), record["ended"]), _LONGEST_LAST_CHECKS)
    return list(longest.values())


def estimate_seconds(
    step: Step, installer_minutes: Mapping[str, float], measured_durations: Mapping[str, float]
) -> float:
    """Return the expected duration of a step in seconds.

    installer_minutes: by update, from the catalogue. measured_durations: the result of ``median_durations``.
    """
    step_name = step["step"]
    step_object = str(step["object"])
    key = duration_key(step_name, step_object, upgrades=bool(step.get("upgrades")))
    has_own_estimate = step.get("seconds") and not step.get("upgrades")
    if key in measured_durations and not has_own_estimate:
        return measured_durations[key]
    if step_name == "install_update" and installer_minutes.get(step_object):
        return float(installer_minutes[step_object]) * 60
    return float(duration(step))
