# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The durations of steps: measured in the records of earlier runs, else from the update's data, else typical ones.

Only estimates use them, never a decision.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from statistics import median
from typing import Any

from ..rolling.data_format import Step
from ..rolling.steps import duration
from .times import seconds_between

OF_AN_UPDATE = frozenset({"install_update", "stage_package", "upgrade_connector", "update_addon"})
"""Steps whose duration depends on the update. They are measured for each update."""

Durations = dict[str, float]
"""``key`` of a step -> seconds."""


def key(word: str, obj: str, *, upgrades: bool = False) -> str:
    """Return the key of a measured duration: the step word, with the update if the duration depends on it.

    upgrades: whether a virtual server and its databases are upgraded with the step, which takes longer.
    """
    if upgrades:
        return f"{word}, upgrading"
    return f"{word} {obj}" if word in OF_AN_UPDATE else word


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
                took = seconds_between(str(step["started"]), str(step["ended"]))
                name = key(str(step["step"]), str(step["object"]), upgrades=bool(step.get("upgrades")))
                measured.setdefault(name, []).append(took)
    return {name: float(median(values)) for name, values in sorted(measured.items())}


def estimate(step: Step, minutes: Mapping[str, float], known: Mapping[str, float]) -> float:
    """Return the expected duration of a step in seconds.

    minutes: update -> minutes of its installer, from the catalogue. known: result of ``median_durations``.
    """
    word, obj = str(step["step"]), str(step["object"])
    name = key(word, obj, upgrades=bool(step.get("upgrades")))
    if name in known and (step.get("upgrades") or not step.get("seconds")):
        return known[name]
    if word == "install_update" and minutes.get(obj):
        return float(minutes[obj]) * 60
    return float(duration(step))
