# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The places of cluster groups and databases after the last moves of a run."""

from __future__ import annotations

from ..rolling.steps import MOVES
from .data_format import ChangeRecord, RecordedStep
from .databases import active_again
from .unplanned_switchovers import describe_unplanned_switchovers


def list_final_locations(record: ChangeRecord) -> list[str]:
    """Return lines with the node of each group that was moved at the end, then with the moved databases."""
    last: dict[str, RecordedStep] = {}
    for step in record["steps"]:
        if step.get("phase") == "finish" and step["step"] in MOVES and step["status"] == "ok":
            last[f"{step['cluster']}/{step['object']}"] = step
    lines = []
    for where, step in sorted(last.items()):
        owner = (step.get("after") or {}).get("owner")
        # In the plan, the reason continues with the test that the move also was.
        why = str(step.get("reason") or "").partition(";")[0].rstrip(".")
        if owner:
            lines.append(f"{where} is on {owner}{f': {why}' if why else ''}")
    return lines + describe_unplanned_switchovers(record["steps"]) + active_again(record["steps"])
