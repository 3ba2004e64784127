# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The places of cluster groups and databases after the last moves of a run."""

from ...rolling.steps import MOVES
from ...wording.servers import same_server
from ..data_format import ChangeRecord, RecordedStep
from ..databases import describe_failbacks
from .unplanned_switchovers import describe_unplanned_switchovers


def list_final_locations(record: ChangeRecord) -> list[str]:
    """Return lines with the node of each group that was moved at the end, then with the moved databases."""
    last_moves: dict[str, RecordedStep] = {}
    for step in record["steps"]:
        if step.get("phase") == "finish" and step["step"] in MOVES and step["status"] == "ok":
            last_moves[f"{step['cluster']}/{step['object']}"] = step
    lines = []
    for group, step in sorted(last_moves.items()):
        owner = (step.get("after") or {}).get("owner")
        reason = str(step.get("reason") or "").rstrip(".")
        if owner and (found_on := _last_found_on(record, group)) and not same_server(found_on, owner):
            lines.append(f"{group} is on {found_on}. It has left {owner} since the run moved it there.")
        elif owner:
            location = f"{group} is on {owner}"
            lines.append(f"{location}. {reason}." if reason else location)
    return lines + describe_unplanned_switchovers(record["steps"]) + describe_failbacks(record["steps"])


def _last_found_on(record: ChangeRecord, group: str) -> str | None:
    """Return the node of a group by the status after a stop, or else by the last check. None if neither has read it."""
    status = (record["standing"] or {}).get("virtual_servers", {}).get(group)
    return (status["owner"] if status else None) or record["owners"].get(group)
