# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check that each server's steps ran in the order of the plan. As a program it takes the path of a record.json."""

import json
import sys
from collections.abc import Mapping
from itertools import combinations
from pathlib import Path
from typing import Any

#: These steps only read Active Directory. They are dated by the real clock, which is behind that of the lab.
ON_CONTROL_NODE = ("export_schema_maps", "compare_schema_maps")


def out_of_order(record: Mapping[str, Any]) -> list[str]:
    """Return a sentence for each step that ran before one that precedes it in the plan.

    The record lists steps in the order of the plan, so only their times show the real order. A repeated step counts
    with its first attempt. A run may have several plans, which ``of``, their number of steps, tells apart.

    A step whose server has not answered does not count. A session to a modern server learns the lab's time from its
    answers, so such a step is dated by the real clock, too.
    """
    first: dict[tuple[str, int, int], Mapping[str, Any]] = {}
    for step in sorted(record.get("steps", ()), key=lambda step: step["started"]):
        if (
            step.get("index") is not None
            and step["step"] not in ON_CONTROL_NODE
            and step.get("status") != "unreachable"
        ):
            first.setdefault((step["host"], step.get("of", 0), step["index"]), step)
    return [
        f"{one['host']}: {_named(other)} ran before {_named(one)}"
        for one, other in combinations((first[key] for key in sorted(first)), 2)
        if (one["host"], one.get("of")) == (other["host"], other.get("of"))
        and other["started"] < one["started"]
        and other["ended"] <= one["started"]
    ]


def _named(step: Mapping[str, Any]) -> str:
    return f"step {step['index']} ({step['step']} {step['object']})"


def assert_plan_order(record: Mapping[str, Any]) -> None:
    """Fail if a server's steps did not run in the order of the plan."""
    wrong = out_of_order(record)
    assert not wrong, "; ".join(wrong)


if __name__ == "__main__":
    assert_plan_order(json.loads(Path(sys.argv[1]).read_text(encoding="utf-8")))


def predictable_part(step: Mapping[str, Any]) -> tuple[str, str, str, bool]:
    """Return what a plan predicts of a recorded step. A switchover counts even if automatic failback was quicker."""
    return step["host"], step["step"], step["object"], step["changed"] or "planned" in step.get("before", {})
