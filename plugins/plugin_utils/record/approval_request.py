# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The content of an approval in a few lines, for a person who does not know Exchange.

AWX shows a fixed text on the page of an approval. So the job before the approval ends with these lines.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ..files import printable
from . import rehearsal_report
from .expected_outages import format_estimate, summarise_names


def request_approval(
    plan: Mapping[str, Any],
    schedule: Mapping[str, Any],
    gates: Sequence[Mapping[str, Any]],
    rehearsal: Mapping[str, Any],
    window: tuple[str, str, float],
) -> list[str]:
    """Return the lines. Empty if there is nothing to approve.

    gates: results of the gates. rehearsal: report of the dress rehearsal. window: beginning and end of the maintenance
    window as the operator has written them, or empty texts, and the seconds between them.
    """
    if not plan.get("changes"):
        return []
    begin, end, length = window
    lines = [
        f"TO BE APPROVED  {plan['title']}",
        f"  Plan: {plan['digest']}",
        f"  Servers: {', '.join(host for wave in plan['waves'] for host in wave) or 'none'}",
    ]
    if plan.get("left_out"):
        lines.append(f"  Left out by a limit: {', '.join(plan['left_out'])}")
    lines += [
        f"  Begins: {f'at {begin}, or at once if it is approved later' if begin else 'at once, when it is approved'}",
        f"  Takes: about {format_estimate(schedule['seconds'])}",
    ]
    if end:
        late = [
            host
            for wave, time in zip(plan["waves"], schedule["waves"], strict=True)
            for host in wave
            if time["from"] >= length
        ]
        over = f". Left for another night: {summarise_names(late)}" if late else ""
        lines.append(f"  No server is begun after: {end}{over}")
    lines.append(f"  Rehearsal: {rehearsal_report.in_words(rehearsal)}")
    closed = [row for row in gates if row["result"] == "failed" and not row.get("overridden")]
    lines += [f"  Closed gate, which stops the update: {row['title']}, {row['host'] or 'all'}" for row in closed]
    # Whoever launches the workflow has written parts of these lines, and must not be able to add others.
    return [printable.line(line) for line in (*lines, *_list_unproved(gates))]


def _list_unproved(gates: Sequence[Mapping[str, Any]]) -> list[str]:
    """Return what no server has proved: statements and overrides, each with the servers for which it counts."""
    told: dict[str, list[str]] = {}
    for row in gates:
        for each in row.get("statement") or ():
            told.setdefault(f"{row['title']}, stated by {each['who']}", []).append(row["host"] or "all")
        if row.get("overridden"):
            told.setdefault(f"{row['title']}, overridden: {row['overridden']}", []).append(row["host"] or "all")
    lines = [f"  - {what} ({summarise_names(list(dict.fromkeys(hosts)))})" for what, hosts in told.items()]
    return ["  Taken on trust, because no server proves it:", *lines] if lines else []
