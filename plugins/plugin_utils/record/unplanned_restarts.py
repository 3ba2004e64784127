"""Restarts of servers that were in service during a run. The run has not measured what they cost the users."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from datetime import UTC, datetime

from ..rolling.data_format import Plan
from .data_format import ChangeRecord
from .service_gaps import KINDS, Gap
from .times import clock, stamp

TOLERANCE = 30.0
"""Windows calculates its start from its clock, so two readings can differ by a few seconds."""


class Starts:
    """The starts of Windows that the run has read on each server."""

    def __init__(self) -> None:
        self._known: dict[str, list[float]] = {}
        self._own: set[tuple[str, float]] = set()

    def add(self, host: str, started: float, *, own: bool = False) -> None:
        """Add a reading, in epoch seconds. own: a step of the run has caused this start."""
        known = self._known.setdefault(host, [started])
        # An installer that an earlier run has started reports a start from before this run.
        if started > known[-1] + TOLERANCE:
            known.append(started)
        if own:
            self._own.add((host, known[-1]))

    def of(self, host: str) -> list[float]:
        """Return the starts of a server, in epoch seconds."""
        return list(self._known.get(host, ()))

    @property
    def restarted_hosts(self) -> set[str]:
        """The servers that the run has restarted itself."""
        return {host for host, unused in self._own}

    def find_unplanned(self, away: Mapping[str, Sequence[Gap]]) -> list[dict[str, str]]:
        """Return ``host`` and ``at`` of each restart in service. away: when each host was out of service."""
        restarts = [
            {"host": host, "at": stamp(datetime.fromtimestamp(started, UTC))}
            for host, known in sorted(self._known.items())
            for started in known[1:]
            if (host, started) not in self._own
        ]
        return [
            each
            for each in restarts
            if not any(gap.begin <= each["at"] <= (gap.end or each["at"]) for gap in away.get(each["host"], ()))
        ]


def mark_unmeasured(record: ChangeRecord, plan: Plan) -> ChangeRecord:
    """Return a record in which the outages that a restart may have prolonged get ``unmeasured``, with the servers."""
    groups = {host: turn["cluster"] for host, turn in plan["turns"].items()}
    groups |= {**plan["clusters"], **plan["members"]}
    restarted = list(dict.fromkeys(each["host"] for each in record["restarts"]))
    marked = record.copy()
    for kind in KINDS:
        marked[kind] = {}
        for name, each in record[kind].items():
            hosts = [
                host
                for host in restarted
                if host == name or host in each.get("hosts", ()) or name.startswith(f"{groups.get(host)}/")
            ]
            marked[kind][name] = {**each, "unmeasured": hosts} if hosts else each
    return marked


def describe_restarts(restarts: Sequence[Mapping[str, str]]) -> Iterator[str]:
    """Yield a follow-up task for each restart."""
    for each in restarts:
        yield (
            f"{each['host']}: Windows restarted at {clock(each['at'])} while the server was in service, and no step of"
            " this run did that. Find the cause in the System log (event 1074 or 6008), such as automatic updates."
        )


def describe_unmeasured(hosts: Sequence[str]) -> str:
    """Return what replaces the downtime of something that these servers serve."""
    return f"downtime unknown, because {', '.join(hosts)} restarted unexpectedly"
