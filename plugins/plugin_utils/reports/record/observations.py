# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The state that one run has found and left. A later run compares it, and learns what no run has seen."""

from collections.abc import Collection, Iterable, Mapping, Sequence

from ...formats.host import HostFacts, no_exchange
from ...formats.results import FollowUp
from ...formats.states import AUTOMATIC_BUT_STOPPED
from ...rolling.data_format import Plan, Step, turn_steps
from ...rolling.steps import DATABASE_MOVES, MOVES
from ...updates.saved_progress import is_held_out, saved_progress
from ...updates.service_table import WEB_SERVICE
from ...updates.task_updates import article_names
from ..data_format import (
    ChangeRecord,
    EstateStatus,
    FoundOutage,
    Location,
    Observed,
    ObservedServer,
    RecordedOutage,
    RecordedStep,
    ReplacedStep,
)
from ..service_gaps import END_MAINTENANCE, JOIN_POOL, Gap, tools_only_hosts
from ..times import timestamp_or_default
from .failure_status import PUT_BACK
from .final_state import missing_updates_by_host
from .unplanned_restarts import WindowsStarts

_RETURN_STEP_BY_LEAVING_STEP = {"begin_maintenance": END_MAINTENANCE, "leave_rotation": JOIN_POOL}


class Observer:
    """Keeps the first reading of each server, and makes the key ``observed`` of a record."""

    def __init__(self, starts: WindowsStarts) -> None:
        self._starts = starts
        self._found_outages: dict[str, FoundOutage | None] = {}
        self._without_web: list[str] = []
        self._replaced_steps: dict[str, list[ReplacedStep]] = {}

    def server_read(self, host: str, facts: HostFacts) -> None:
        """Record the facts of a server. Only the first ones count."""
        if host in self._found_outages:
            return
        self._found_outages[host] = _find_outage(facts)
        if not self._found_outages[host] and _has_stopped_web_service(facts):
            self._without_web.append(host)

    def replacement_begun(self, host: str, step: str, at: str) -> None:
        """Record that custom tasks begin in place of a step."""
        self._replaced_steps.setdefault(host, []).append({"step": step, "at": at})

    def step_timed(self, host: str, names: Collection[str]) -> None:
        """Record that a module has done the work of one of these steps, so that its replacement hides no outage."""
        replaced_steps = self._replaced_steps.get(host)
        if replaced_steps and replaced_steps[-1]["step"] in names:
            replaced_steps.pop()

    def to_dict(
        self,
        record: ChangeRecord,
        plan: Plan,
        *,
        gaps: Mapping[str, Sequence[Gap]],
        service_steps: Sequence[RecordedStep],
        until: str,
        between_steps: Collection[str],
        lasting_tasks: list[FollowUp],
    ) -> Observed:
        """Return the observations of a run.

        gaps: the outages by its planned steps. service_steps: all steps, also those of no plan, in the order of time.
        between_steps: the servers whose next step has certainly not begun.
        """
        missing_updates = missing_updates_by_host(plan, record["steps"])
        next_steps = {} if record["ended"] else _find_next_steps(plan, record["steps"])
        planned_articles: dict[str, list[str]] = {}
        for step in plan["steps"]:
            planned_articles.setdefault(step["host"], []).extend(article_names(step.get("articles") or ()))

        steps_by_host: dict[str, list[RecordedStep]] = {}
        for service_step in service_steps:
            steps_by_host.setdefault(service_step["host"], []).append(service_step)

        servers: dict[str, ObservedServer] = {}
        for host in sorted(record["hosts"].keys() - set(plan.get("left_out") or ())):
            servers[host] = {
                "group": plan["members"].get(host) or plan["clusters"].get(host),
                "was_read": host in self._found_outages,
                "found_out": self._found_outages.get(host),
                "returned": _find_return(steps_by_host.get(host, ())),
                "outages": self._list_outages(host, record, gaps.get(host, ()), steps_by_host.get(host, ()), until),
                "starts": self._starts.of(host),
                "uptime": self._starts.last_uptime(host),
                "next_steps": [] if host in between_steps else next_steps.get(host, []),
                "lacks": missing_updates.get(host, []),
                "planned_articles": list(dict.fromkeys(planned_articles.get(host, ()))),
            }
            if replaced_steps := self._replaced_steps.get(host):
                servers[host]["replaced_steps"] = list(replaced_steps)

        return {
            "until": record["ended"] or until,
            "updates": plan["entries"],
            "tools": sorted(tools_only_hosts(plan)),
            "servers": servers,
            "locations": _find_locations(plan, service_steps, record["standing"] or {}),
            "without_web": sorted(self._without_web),
            "lasting_tasks": lasting_tasks,
            "lost_mail": {},
        }

    def _list_outages(
        self, host: str, record: ChangeRecord, gaps: Sequence[Gap], steps: Sequence[RecordedStep], until: str
    ) -> list[RecordedOutage]:
        """Return when a server was out of service. A run may return one before it has a plan, or without any."""
        found_outage = self._found_outages.get(host)
        if gaps and not found_outage:
            if host in record["servers"]:
                return [{"from": outage["from"], "to": outage["to"]} for outage in record["servers"][host]["outages"]]
            return [{"from": gap.begin, "to": gap.end} for gap in gaps]
        outages = _follow_steps(found_outage, steps, record["started"])
        is_still_out = host in record["out_of_service"] or host in record["no_mail"]
        if outages and not outages[-1]["to"] and not is_still_out:
            outages[-1]["to"] = until
            outages[-1]["end_unknown"] = True
        return outages


def _find_outage(facts: HostFacts) -> FoundOutage | None:
    """Return the outage in which an earlier run has left a server, if any."""
    progress = saved_progress(facts)
    ends_with = []
    if progress.refuses_mail:
        ends_with.append(END_MAINTENANCE)
    if is_held_out(facts["rotation"] or {}):
        ends_with.append(JOIN_POOL)
    if not ends_with:
        return None
    return {
        "since": timestamp_or_default(progress.since, "") or None,
        "partly_returned": progress.partly_returned,
        "ends_with": ends_with,
    }


def _has_stopped_web_service(facts: HostFacts) -> bool:
    service = (facts.get("exchange") or no_exchange())["services"].get(WEB_SERVICE, {})
    return (service.get("start_type"), service.get("state")) == AUTOMATIC_BUT_STOPPED


def _find_return(steps: Iterable[RecordedStep]) -> str | None:
    """Return when a server first left maintenance mode, if it did."""
    returns = (step for step in steps if step["step"] == END_MAINTENANCE and step["changed"] and step["status"] == "ok")
    return next((step["ended"] for step in returns), None)


def _follow_steps(
    found_outage: FoundOutage | None, steps: Iterable[RecordedStep], started: str
) -> list[RecordedOutage]:
    """Return the times in which a server was in maintenance mode or out of its pool."""
    outages: list[RecordedOutage] = [{"from": found_outage["since"] or started, "to": None}] if found_outage else []
    awaited_steps = set(found_outage["ends_with"] if found_outage else ())
    for step in steps:
        if step["step"] in _RETURN_STEP_BY_LEAVING_STEP and step["changed"]:
            if not awaited_steps:
                outages.append({"from": step["started"], "to": None})
            awaited_steps.add(_RETURN_STEP_BY_LEAVING_STEP[step["step"]])
        elif step["step"] in awaited_steps and (step["status"] == "ok" or step.get("after", {}).get("serving")):
            awaited_steps.remove(step["step"])
            if not awaited_steps:
                outages[-1]["to"] = step["ended"]
    return outages


def _find_next_steps(plan: Plan, taken: Iterable[RecordedStep]) -> dict[str, list[str]]:
    """Return server -> the steps that may be in progress there, so that a killed run has no result of them."""
    last_index: dict[str, int] = {}
    for step in taken:
        last_index[step["host"]] = max(last_index.get(step["host"], -1), step.get("index", -1))

    next_steps: dict[str, list[str]] = {}
    for wave in plan["waves"]:
        if _waits_for_copy(plan, wave, last_index):
            return next_steps

        is_complete = True
        for host in wave:
            for planned in turn_steps(plan["turns"][host]):
                if planned["index"] <= last_index.get(host, -1):
                    continue
                next_steps.setdefault(host, []).append(planned["step"])
                # A step that cannot be predicted may have been skipped.
                if not planned.get("unpredictable"):
                    is_complete = False
                    break
        if not is_complete:
            return next_steps

    for planned in plan["steps"]:
        if planned["phase"] == "finish" and planned["index"] > last_index.get(planned["host"], -1):
            next_steps.setdefault(planned["host"], []).append(planned["step"])
    return next_steps


def _waits_for_copy(plan: Plan, wave: Sequence[str], last_index: Mapping[str, int]) -> bool:
    """Return whether a wave cannot have begun, because one of its servers is still getting its package."""
    first = min((step["index"] for host in wave for step in turn_steps(plan["turns"][host])), default=0)
    if any(index >= first for index in last_index.values()):
        return False
    copies = (step for step in plan["steps"][:first] if step["step"] == "stage_package" and step["host"] in wave)
    return any(step["index"] > last_index.get(step["host"], -1) for step in copies)


def _find_locations(plan: Plan, taken: Iterable[RecordedStep], status: EstateStatus) -> dict[str, Location]:
    """Return where each database and virtual server was at first, and after the last move that has a result."""
    first_locations: dict[str, str | None] = {
        name: group["owner"] for name, group in plan["predicted"]["groups"].items()
    }
    for dag, databases in plan["predicted"].get("dags", {}).items():
        first_locations |= {f"{dag}/{name}": database["active"] for name, database in databases.items()}
    # What the plan does not move is already where it predicts it.
    for planned in reversed(plan["steps"]):
        first_locations |= _location_before(planned)
    locations: dict[str, Location] = {
        name: {"first": str(server).upper(), "last": str(server).upper()} for name, server in first_locations.items()
    }

    planned_owners = {planned["index"]: planned["before"].get("owner") for planned in plan["steps"]}
    final_owners = {name: group["owner"] for name, group in status.get("virtual_servers", {}).items()}
    for step in taken:
        name = f"{step['cluster']}/{step['object']}"
        if name not in locations:
            continue
        before = step.get("before", {})
        if before.get("state") == "online" and before.get("owner") != planned_owners.get(step.get("index", -1)):
            _compare_owner(locations[name], before.get("owner"))
        if server := _server_after(step, final_owners.get(name)):
            locations[name]["last"] = server.upper()
    for name in final_owners.keys() & locations.keys():
        _compare_owner(locations[name], final_owners[name])
    return locations


def _compare_owner(location: Location, owner: str | None) -> None:
    if owner and owner.upper() != location["last"]:
        location["has_failed_over"] = True


def _server_after(step: RecordedStep, final_owner: str | None) -> str | None:
    """Return where a move or a rescue has left its object. If it has failed, only the final status shows that."""
    after = step.get("after", {})
    is_rescue = step["step"] == "bring_online" and step.get("phase") == PUT_BACK
    if is_rescue or step["step"] in MOVES:
        return after.get("owner") if step["status"] in ("ok", "skipped") else final_owner
    if step["step"] in DATABASE_MOVES and step["status"] == "ok" and step["changed"]:
        return after.get("active")
    return None


def _location_before(step: Step) -> dict[str, str]:
    """Return the object of a planned move with the server that it leaves."""
    server = step["before"].get("active") or step["before"].get("owner")
    if server and (step["step"] in MOVES or step["step"] in DATABASE_MOVES):
        return {f"{step['cluster']}/{step['object']}": str(server)}
    return {}
