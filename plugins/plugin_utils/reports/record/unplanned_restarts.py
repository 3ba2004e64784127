"""Restarts of servers that were in service during a run. The run has not measured what they cost the users."""

from collections.abc import Iterator, Mapping, Sequence
from datetime import UTC, datetime

from ...formats.results import FollowUp
from ...formats.windows_start import WindowsStart, is_restart
from ...rolling.data_format import Plan
from ...wording.follow_up_tasks import task_for
from ..data_format import ChangeRecord
from ..service_gaps import OUTAGE_KINDS, Gap
from ..times import format_time_of_day, to_timestamp


class WindowsStarts:
    """The starts of Windows that the run has read on each server."""

    def __init__(self) -> None:
        self._starts_by_host: dict[str, list[WindowsStart]] = {}
        self._caused_by_run: set[tuple[str, int]] = set()
        """Each with its position in the list of its server."""

    def add(self, host: str, start: WindowsStart, *, caused_by_run: bool = False) -> None:
        """Add a reading. caused_by_run: a step of the run has caused this start."""
        starts = self._starts_by_host.setdefault(host, [start])
        if not is_restart(starts[-1], start):
            if start.uptime is not None:
                starts[-1] = start
        # An installer that an earlier run has started reports a start from before this run.
        elif start.at > starts[-1].at:
            starts.append(start)
        if caused_by_run:
            self._caused_by_run.add((host, len(starts) - 1))

    def of(self, host: str) -> list[float]:
        """Return the starts of a server, in epoch seconds."""
        return [start.at for start in self._starts_by_host.get(host, ())]

    def last_uptime(self, host: str) -> float | None:
        """Return the uptime that was read with the last start of a server, if any."""
        starts = self._starts_by_host.get(host)
        return starts[-1].uptime if starts else None

    @property
    def restarted_hosts(self) -> set[str]:
        """The servers that the run has restarted itself."""
        return {host for host, unused in self._caused_by_run}

    def find_unplanned(self, outages: Mapping[str, Sequence[Gap]]) -> list[dict[str, str]]:
        """Return ``host`` and ``at`` of each restart in service. outages: when each host was out of service."""
        restarts = []
        for host, starts in sorted(self._starts_by_host.items()):
            for position, start in enumerate(starts[1:], 1):
                at = to_timestamp(datetime.fromtimestamp(start.at, UTC))
                was_out_of_service = any(gap.begin <= at <= (gap.end or at) for gap in outages.get(host, ()))
                if (host, position) not in self._caused_by_run and not was_out_of_service:
                    restarts.append({"host": host, "at": at})
        return restarts


def mark_unmeasured(record: ChangeRecord, plan: Plan) -> ChangeRecord:
    """Return a record in which the outages that a restart may have prolonged get ``unmeasured``, with the servers."""
    group_by_host = {host: turn["cluster"] for host, turn in plan["turns"].items()}
    group_by_host |= {**plan["clusters"], **plan["members"]}
    restarted = list(dict.fromkeys(restart["host"] for restart in record["restarts"]))
    marked = record.copy()
    for kind in OUTAGE_KINDS:
        marked[kind] = {}
        for name, entry in record[kind].items():
            hosts = [
                host
                for host in restarted
                if host == name or host in entry.get("hosts", ()) or name.startswith(f"{group_by_host.get(host)}/")
            ]
            marked[kind][name] = {**entry, "unmeasured": hosts} if hosts else entry
    return marked


def describe_restarts(restarts: Sequence[Mapping[str, str]]) -> Iterator[FollowUp]:
    """Yield a follow-up task for each restart."""
    for restart in restarts:
        yield task_for(
            restart["host"],
            f"Windows restarted at {format_time_of_day(restart['at'])} while the server was in"
            " service, and no step of this run did that. Find the cause in the System log (event 1074 or 6008), such as"
            " automatic updates.",
        )
