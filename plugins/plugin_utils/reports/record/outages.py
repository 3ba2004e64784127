# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The outages and moves of each virtual server."""

from collections.abc import Collection, Mapping
from typing import Any

from ...formats.cluster import ClusterFacts
from ...formats.cluster_resources import serves_users
from ...formats.results import FollowUp
from ...formats.states import StepPhase
from ...rolling.data_format import Plan
from ...rolling.steps import MOVES
from ...updates.serving import is_without_mail
from ...wording.follow_up_tasks import task_for
from ..data_format import Availability, RecordedOutage, RecordedStep
from ..times import format_time_of_day, timestamp_or_default
from .change_outages import BEGIN_NOT_SEEN


class VirtualServerOutages:
    """Collects the outages of virtual servers from the events that steps report."""

    def __init__(self, run_started: str) -> None:
        """Begin without outages."""
        self.run_started = run_started
        self.planned_names: set[str] = set()
        """Virtual servers of the plan ("CLUSTER/GROUP")."""
        self._outages: dict[str, list[RecordedOutage]] = {}
        self._moves: dict[str, int] = {}
        self._found_offline_phases: dict[str, StepPhase] = {}
        """Virtual servers that were found offline, and have had no step yet -> the phase in which they come online."""
        self._expected_without_mail: set[str] = set()
        self._unexplained: list[tuple[str, str]] = []
        """Each virtual server that a step has found without mail for no known reason, with the time."""

    def read_plan(self, plan: Plan, without_mail: Collection[str] = ()) -> None:
        """Record the virtual servers of the plan, and those of them that were found offline.

        These count as offline from the beginning of the run, because a step brings them online that no other one took
        offline. without_mail: those that had no mail when the plan was made.
        """
        self._expected_without_mail = set(without_mail)
        self.planned_names = set(plan["outages"])
        taken_offline: set[str] = set()
        for step in plan["steps"]:
            name = f"{step['cluster']}/{step['object']}"
            if step["step"] == "take_offline":
                taken_offline.add(name)
            elif step["step"] == "bring_online" and name in self.planned_names - taken_offline:
                self._found_offline_phases.setdefault(name, step["phase"])

    def add_step(self, step: RecordedStep, events: Any, *, carried_out: bool) -> None:
        """Add the events of a step: a list of virtual_server, event (offline, online, moved) and at."""
        if not isinstance(events, list):
            events = []
        events = [event for event in events if isinstance(event, Mapping)]
        name = f"{step['cluster']}/{step['object']}"
        if name in self._found_offline_phases and carried_out:
            self._begin_outage(name, self.run_started, self._found_offline_phases.pop(name))
        for event in events:
            self._add_event(f"{step['cluster']}/{event.get('virtual_server')}", event, step)
        if not carried_out or not step["changed"] or name not in self.planned_names:
            return
        kinds = {event.get("event") for event in events if event.get("virtual_server") == step["object"]}
        if kinds.isdisjoint({"offline", "online"}):
            self._add_step_without_events(name, step, move_is_counted="moved" in kinds)

    def add_status(self, cluster: Mapping[str, Any], at: str) -> None:
        """End the outages that a node's status shows to be over. A store may start after its step has given up."""
        for group, status in (cluster.get("virtual_servers") or {}).items():
            name = f"{cluster.get('name')}/{group}"
            if serves_users(status) and self._is_offline(name) and self._outages[name][-1]["from"] <= at:
                self._end_outage(name, at)

    def add_reading(self, cluster: ClusterFacts, at: str) -> None:
        """End the outages that the last check shows to be over. No step may have ended an unexplained one."""
        for group in cluster["groups"]:
            name = f"{cluster['name']}/{group}"
            if self._is_offline(name) and not is_without_mail(group, cluster, None):
                self._end_outage(name, at)

    def follow_up_tasks(self) -> list[FollowUp]:
        """Return a task for each unexplained outage."""
        return [
            task_for(
                name,
                f"It was found without mail at {format_time_of_day(at)}, and no step of this run had taken it"
                " offline. Find the cause in the Application and System logs of its nodes (sources MSExchangeCluster,"
                " ClusSvc).",
            )
            for name, at in self._unexplained
        ]

    def _add_found_outage(self, name: str, at: str, step: RecordedStep) -> None:
        """Begin an outage for a virtual server that a step has found without mail, unless one is open."""
        if self._is_offline(name):
            return
        is_expected = name in self._expected_without_mail or name in self._found_offline_phases
        if is_expected and name not in self._outages:
            self._begin_outage(name, self.run_started, self._found_offline_phases.pop(name, step.get("phase")))
        else:
            self._unexplained.append((name, at))
            self._begin_outage(name, at, step.get("phase"))

    def _add_event(self, name: str, event: Mapping[str, Any], step: RecordedStep) -> None:
        if self.planned_names and name not in self.planned_names:
            return
        at = timestamp_or_default(event.get("at"), step["ended"])
        if "found_without_mail" in event:
            self._add_found_outage(name, timestamp_or_default(event["found_without_mail"], at), step)
        kind = event.get("event")
        if kind == "offline":
            self._begin_outage(name, at, step.get("phase"))
        elif kind == "online":
            if name in self._found_offline_phases:
                self._begin_outage(name, self.run_started, self._found_offline_phases.pop(name))
            self._begin_unseen_outage(name, step)
            self._end_outage(name, at)
        elif kind == "moved":
            self._moves[name] = self._moves.get(name, 0) + 1

    def _add_step_without_events(self, name: str, step: RecordedStep, *, move_is_counted: bool) -> None:
        """Add a step that has changed a virtual server without reporting when. The time of the step counts."""
        step_name = step["step"]
        if step_name in MOVES:
            if not move_is_counted:
                self._moves[name] = self._moves.get(name, 0) + 1
            if not self._is_offline(name):
                self._begin_outage(name, step["started"], step.get("phase"))
                if step["status"] == "ok":
                    self._end_outage(name, step["ended"])
        elif step_name == "take_offline":
            # It reports no event if the store was down before.
            if step["status"] == "ok" and step.get("before", {}).get("state") in ("failed", "partially_online"):
                self._add_found_outage(name, step["started"], step)
            self._begin_outage(name, step["started"], step.get("phase"))
        elif step_name == "bring_online" and step["status"] == "ok":
            self._begin_unseen_outage(name, step)
            self._end_outage(name, step["ended"])

    def _begin_unseen_outage(self, name: str, step: RecordedStep) -> None:
        """Add an outage from the beginning of the run if a virtual server comes online that no step took offline."""
        if step["step"] == "bring_online" and not self._is_offline(name):
            self._begin_outage(name, self.run_started, step.get("phase"))

    def _is_offline(self, name: str) -> bool:
        outages = self._outages.get(name)
        return bool(outages and outages[-1]["to"] is None)

    def _begin_outage(self, name: str, at: str, phase: Any) -> None:
        if not self._is_offline(name):
            self._outages.setdefault(name, []).append({"from": at, "to": None, "phase": phase or ""})

    def _end_outage(self, name: str, at: str) -> None:
        if self._is_offline(name):
            self._outages[name][-1]["to"] = max(at, self._outages[name][-1]["from"])

    def to_dict(self) -> dict[str, Availability]:
        """Return "CLUSTER/GROUP" -> outages (from, to, phase; to is None while it lasts) and moves (a number)."""
        names = self.planned_names | set(self._outages) | set(self._moves)
        entries: dict[str, Availability] = {
            name: {
                "outages": [outage.copy() for outage in self._outages.get(name, [])],
                "moves": self._moves.get(name, 0),
            }
            for name in sorted(names)
        }
        for name, _found_at in self._unexplained:
            entries[name]["not_known"] = BEGIN_NOT_SEEN
        return entries
