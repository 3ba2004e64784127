# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The times in which servers outside of clusters, and whole load-balanced sets, do not serve: expected or observed.

A set does not serve while none of its members does. That is an outage of Outlook Web Access and of mobile access (KB
328839: A3). A single server does not serve while its Exchange services are stopped for the installer.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, Final, NamedTuple

from ..rolling.data_format import Plan, Step

STOPPING = frozenset({"begin_maintenance", "stop_exchange", "install_update", "restart_host"})
"""Steps with which a server stops serving. It serves again after ``BACK`` if it was in maintenance, else after
``verify_host``."""
BACK = "end_maintenance"
JOIN = "join_rotation"
ROTATION = frozenset({"leave_rotation", JOIN})
KINDS: Final = ("servers", "sets", "virtual_servers", "databases")
"""Keys of a record that have outages."""


class Span(NamedTuple):
    """The time of a step, of any type that can be compared, and whether the step has succeeded."""

    began: Any
    ended: Any
    done: bool = True


class Gap(NamedTuple):
    """A time without service."""

    begin: Any
    end: Any
    """None while it lasts."""


def without_server(plan: Plan) -> set[str]:
    """Return the hosts with a turn that have only the management tools. They have no users and no mail."""
    return {host for host, turn in plan["turns"].items() if turn.get("tools")}


def interruptions(
    plan: Plan, spans: Mapping[int, Span], begin: Any, earlier: Mapping[str, Any] | None = None
) -> dict[str, dict[str, list[Gap]]]:
    """Return ``servers`` and ``sets``: name -> when it does not serve.

    spans: index of a step -> its time, for steps that have changed something. begin: beginning of the run. A member
    that was found out of its set has been out since then. earlier: host -> since when an earlier run has it out of
    service.
    """
    balanced: Mapping[str, Sequence[str]] = plan["load_balanced"]
    members = {host for hosts in balanced.values() for host in hosts}
    gaps = turns_away(plan, spans, begin, earlier or {})
    updated = {host for host, turn in plan["turns"].items() if not turn["cluster"]} - without_server(plan)
    return {
        "servers": {host: gaps.get(host, []) for host in sorted(updated - members)},
        "sets": {
            name: common_gaps([gaps.get(host, []) for host in hosts])
            for name, hosts in balanced.items()
            if updated & set(hosts)
        },
    }


def turns_away(plan: Plan, spans: Mapping[int, Span], begin: Any, earlier: Mapping[str, Any]) -> dict[str, list[Gap]]:
    """Return host -> when it does not serve itself, even if others stand in for it. Nodes and members are included.

    For the parameters see ``interruptions``.
    """
    steps: dict[str, list[Step]] = {}
    for step in plan["steps"]:
        steps.setdefault(step["host"], []).append(step)
    gaps = {host: of_host(own, spans, begin, earlier.get(host)) for host, own in steps.items()}
    return {host: of_turn for host, of_turn in gaps.items() if of_turn}


def of_host(steps: Sequence[Step], spans: Mapping[int, Span], begin: Any, earlier: Any = None) -> list[Gap]:
    """Return when a host does not serve.

    This is the time out of its load-balanced set if the run controls that set, else the time with stopped services.
    earlier: since when an earlier run has it out of service, or None. That counts if this run has worked on it.
    """
    if any(step["step"] in ROTATION for step in steps):
        return _out_of_rotation(steps, spans, earlier or begin)
    gaps: list[Gap] = []
    since = earlier if any(step["index"] in spans for step in steps) else None
    back = BACK if any(step["step"] == BACK for step in steps) else "verify_host"
    for step in steps:
        span = spans.get(step["index"])
        if span is None:
            continue
        if step["step"] in STOPPING and since is None:
            since = span.began
        elif step["step"] == back and since is not None and span.done:
            gaps.append(Gap(since, span.ended))
            since = None
        elif step["step"] == "optimize":
            gaps.append(Gap(span.began, span.ended if span.done else None))
    return gaps if since is None else [*gaps, Gap(since, None)]


def _out_of_rotation(steps: Iterable[Step], spans: Mapping[int, Span], begin: Any) -> list[Gap]:
    leaves = any(step["step"] == "leave_rotation" for step in steps)
    since = None if leaves else begin
    for step in steps:
        span = spans.get(step["index"])
        if span is None or not span.done:
            continue
        if step["step"] == "leave_rotation":
            since = span.ended
        elif step["step"] == JOIN and since is not None:
            return [Gap(since, span.ended)]
    return [] if since is None else [Gap(since, None)]


def common_gaps(members: Sequence[Sequence[Gap]]) -> list[Gap]:
    """Return when none of the members serves."""
    shared = list(members[0]) if members else []
    for gaps in members[1:]:
        shared = [gap for one in shared for other in gaps for gap in [_overlap(one, other)] if gap]
    return shared


def _overlap(one: Gap, other: Gap) -> Gap | None:
    ends = [gap.end for gap in (one, other) if gap.end is not None]
    both = Gap(max(one.begin, other.begin), min(ends, default=None))
    return both if both.end is None or both.begin < both.end else None
