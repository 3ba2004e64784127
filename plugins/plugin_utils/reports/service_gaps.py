# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The expected or observed outages of servers outside of clusters, and of whole load-balanced pools.

A pool is out of service while all of its members are. That is an outage of Outlook Web Access and of mobile access (KB
328839: A3). A single server is out of service while its Exchange services are stopped for the installer.
"""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, Final, NamedTuple

from ..formats.states import POOL_STEPS, StepName
from ..rolling.data_format import Plan, Step

STOPPING_STEPS: frozenset[StepName] = frozenset(
    {"begin_maintenance", "stop_exchange", "install_update", "restart_host"}
)
"""Steps that take a server out of service. It is back after ``end_maintenance``, or else after ``verify_host``."""
END_MAINTENANCE: StepName = "end_maintenance"
JOIN_POOL: StepName = "join_rotation"
OUTAGE_KINDS: Final = ("servers", "sets", "virtual_servers", "databases", "clients")
"""Keys of a record that have outages."""


class Span(NamedTuple):
    """The time of a step, of any type that can be compared, and whether the step has succeeded."""

    began: Any
    ended: Any
    done: bool = True
    earlier_gaps: Sequence[Gap] = ()
    """The outages by restarts at the step's prompt. If there was no other, ``began`` is None."""


class Gap(NamedTuple):
    """A time without service."""

    begin: Any
    end: Any
    """None while it lasts."""


def tools_only_hosts(plan: Plan) -> set[str]:
    """Return the hosts with a turn that have only the management tools. They have no users and no mail."""
    return {host for host, turn in plan["turns"].items() if turn.get("tools")}


def server_and_pool_gaps(
    plan: Plan, spans: Mapping[int, Span], run_started: Any, out_since: Mapping[str, Any] | None = None
) -> dict[str, dict[str, list[Gap]]]:
    """Return ``servers`` and ``sets`` (the pools): name -> when it is out of service.

    * spans: index of a step -> its time, for steps that have changed something.
    * run_started: a member that was found out of its pool counts as out since then.
    * out_since: host -> since when an earlier run has it out of service.
    """
    pools: Mapping[str, Sequence[str]] = plan["load_balanced"]
    pool_members = {host for hosts in pools.values() for host in hosts}
    gaps = gaps_by_host(plan, spans, run_started, out_since or {})
    updated = {host for host, turn in plan["turns"].items() if not turn["cluster"]} - tools_only_hosts(plan)
    return {
        "servers": {host: gaps.get(host, []) for host in sorted(updated - pool_members)},
        "sets": {
            name: common_gaps([gaps.get(host, []) for host in hosts])
            for name, hosts in pools.items()
            if updated & set(hosts)
        },
    }


def gaps_by_host(
    plan: Plan, spans: Mapping[int, Span], run_started: Any, out_since: Mapping[str, Any]
) -> dict[str, list[Gap]]:
    """Return host -> when it is out of service, even if others stand in for it, as for cluster nodes and DAG members.

    The parameters are those of ``server_and_pool_gaps``.
    """
    steps_by_host: dict[str, list[Step]] = {}
    for step in plan["steps"]:
        steps_by_host.setdefault(step["host"], []).append(step)
    gaps = {
        host: host_gaps(steps_of_host, spans, run_started, out_since.get(host))
        for host, steps_of_host in steps_by_host.items()
    }
    return {host: gaps_of_host for host, gaps_of_host in gaps.items() if gaps_of_host}


def host_gaps(steps: Sequence[Step], spans: Mapping[int, Span], run_started: Any, out_since: Any = None) -> list[Gap]:
    """Return when a host is out of service.

    This is the time out of its load-balanced pool if the run controls that pool, else the time with stopped services.
    out_since: since when an earlier run has it out of service, or None. That counts if this run has worked on it.
    """
    if any(step["step"] in POOL_STEPS for step in steps):
        return _gaps_outside_pool(steps, spans, out_since or run_started)
    gaps: list[Gap] = []
    since = out_since if any(step["index"] in spans for step in steps) else None
    return_step = END_MAINTENANCE if any(step["step"] == END_MAINTENANCE for step in steps) else "verify_host"
    for step in steps:
        span = spans.get(step["index"])
        if span is None:
            continue
        if step["step"] in STOPPING_STEPS and since is None:
            gaps += span.earlier_gaps
            since = span.began
        elif step["step"] == return_step and since is not None and span.done:
            gaps.append(Gap(since, span.ended))
            since = None
        elif step["step"] == "optimize":
            gaps.append(Gap(span.began, span.ended if span.done else None))
    return gaps if since is None else [*gaps, Gap(since, None)]


def _gaps_outside_pool(steps: Iterable[Step], spans: Mapping[int, Span], run_started: Any) -> list[Gap]:
    plans_to_leave = any(step["step"] == "leave_rotation" for step in steps)
    since = None if plans_to_leave else run_started
    for step in steps:
        span = spans.get(step["index"])
        if span is None:
            continue
        if step["step"] == "leave_rotation":
            # A member that drains gets no new clients.
            since = span.began
        elif step["step"] == JOIN_POOL and since is not None and span.done:
            return [Gap(since, span.ended)]
    return [] if since is None else [Gap(since, None)]


def without_pause(gaps: Iterable[Gap], pause: Gap) -> list[Gap]:
    """Return the gaps without a time in which the host was in service again. Without an end, it has stayed so."""
    parts = []
    for gap in gaps:
        if gap.begin > pause.begin or (gap.end is not None and gap.end <= pause.begin):
            parts.append(gap)
            continue
        parts.append(Gap(gap.begin, pause.begin))
        if pause.end is not None:
            parts.append(Gap(pause.end, gap.end))
    return parts


def common_gaps(members: Sequence[Sequence[Gap]]) -> list[Gap]:
    """Return when all members are out of service at once."""
    shared = list(members[0]) if members else []
    for gaps in members[1:]:
        overlaps = [_overlap(one, other) for one in shared for other in gaps]
        shared = [overlap for overlap in overlaps if overlap]
    return shared


def _overlap(one: Gap, other: Gap) -> Gap | None:
    ends = [gap.end for gap in (one, other) if gap.end is not None]
    overlap = Gap(max(one.begin, other.begin), min(ends, default=None))
    return overlap if overlap.end is None or overlap.begin < overlap.end else None
