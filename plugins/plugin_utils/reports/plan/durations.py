# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The durations of steps: measured in the records of earlier runs, else from the update's data, else typical ones.

Only estimates use them, never a decision.
"""

from collections.abc import Iterable, Mapping
from statistics import median
from typing import Any

from ...formats.states import StepName
from ...rolling.data_format import Step
from ...rolling.steps import duration
from ..times import seconds_between

_DEPEND_ON_UPDATE: frozenset[StepName] = frozenset(
    {"install_update", "stage_package", "upgrade_connector", "update_addon"}
)
"""Steps whose duration depends on the update. They are measured for each update."""

Durations = dict[str, float]
"""``duration_key`` of a step -> seconds."""


def duration_key(step_name: str, step_object: str, *, upgrades: bool = False) -> str:
    """Return the key of a measured duration: the name of the step, with the update if the duration depends on it.

    upgrades: whether a virtual server and its databases are upgraded with the step, which takes longer.
    """
    if upgrades:
        return f"{step_name}, upgrading"
    return f"{step_name} {step_object}" if step_name in _DEPEND_ON_UPDATE else step_name


def median_durations(records: Iterable[Mapping[str, Any]]) -> Durations:
    """Return the median duration of each kind of step in these change records, in seconds.

    Records in check mode, steps that have changed nothing, and failed steps do not count. Other files have no steps and
    add nothing.
    """
    measured: dict[str, list[float]] = {}
    for record in records:
        if record.get("check_mode") or not isinstance(record.get("steps"), list):
            continue
        for step in record["steps"]:
            if step.get("changed") and step.get("status") == "ok" and step.get("started") and step.get("ended"):
                seconds = seconds_between(str(step["started"]), str(step["ended"]))
                key = duration_key(str(step["step"]), str(step["object"]), upgrades=bool(step.get("upgrades")))
                measured.setdefault(key, []).append(seconds)
    return {key: float(median(values)) for key, values in sorted(measured.items())}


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
