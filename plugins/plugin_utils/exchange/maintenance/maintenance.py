# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Maintenance of a server with Exchange 2013 or later: putting the server into it, and ending it.

The order follows Microsoft's documents, for single servers and for members of a database availability group [V]: drain
transport, which takes effect only when its service restarts; take a member out of its group's duties; redirect messages
to another server; then take all components offline. What is found is saved on the server first. Therefore a later run
can restore exactly what was changed, under the same requester.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from ...cmdlets.result_fields import NotKnown
from ...dag.manual_commands import end_maintenance_commands
from ...dag.names import quote
from ...dag.state import BLOCKED
from ...formats.state_files import RecordChanges, SavedMaintenance
from ...hosts.computer import CLUSTER_SERVICE
from ...hosts.errors import Refused
from ..state_files.server_record import GROUP, MAINTENANCE, SERVICES, TRACKS_HOOKS, read_record, write_entries
from . import activation_block, maintenance_end, obsolete_state, service_snapshot, standalone_databases
from .components import (
    CALLS,
    COPIES,
    DRAINING,
    INACTIVE,
    SAVED_COMPONENTS,
    TRANSPORT,
    WIDE,
    States,
    maintenance_components,
)
from .dags import REQUESTER
from .maintenance_base import MaintenanceBase
from .maintenance_result import MaintenanceResult

_MET = 60.0
"""Seconds until another server is back in service that began its maintenance at the same moment."""


class Maintenance(MaintenanceBase):
    """One server that is put into maintenance, or returns to service."""

    def serving(self) -> bool:
        """Return whether no component is out of service for maintenance."""
        return not maintenance_components(self.components.read())

    def end(self, **options: Any) -> MaintenanceResult:
        """End the maintenance. For the options see ``MaintenanceEnd``."""
        return maintenance_end.MaintenanceEnd(self, **options).run()

    def begin(
        self,
        hand_to: Sequence[str],
        copies_left: int | None = None,
        dead: Sequence[str] = (),
        at_once: Sequence[str] = (),
        *,
        again: bool = False,
        broken_off: bool = False,
    ) -> MaintenanceResult:
        """Put the server into maintenance. Its messages go to the servers in ``hand_to`` (full names), if any.

        If the server is in maintenance already, its state is read again, and whatever has become active is taken
        offline again. Like ``end``, this returns whether the server ``served`` before. ``copies_left``: how many copies
        of each database have to remain on other members. ``dead``: members of the group that will not return.
        ``at_once``: members that are in maintenance at the same time. ``again``: the first attempt has met another
        member in maintenance mode. ``broken_off``: an installation has broken off, which the caller does not finish.
        """
        record = read_record(self.session)
        state_file = record.get(MAINTENANCE)
        if state_file and self._is_still_offline(state_file):
            return self._out(state_file, changed=False, served=False, left=None)
        layout = record.get(GROUP)
        is_blocked_by_run = activation_block.is_left_by_run(self.session, layout)
        if self.member:
            self.member.at_once = at_once
            if layout and is_blocked_by_run and self.member.policy == BLOCKED:
                self.member.own_policy = layout["policy"]
        states = self.components.read()
        served = not maintenance_components(states)
        if state_file and state_file.get("drained") and states[WIDE].get(REQUESTER) == INACTIVE:
            changed = self.components.ask(states, TRANSPORT, REQUESTER, DRAINING)
            changed = (bool(state_file.get("member")) and self._step_back(states)) or changed
            if not state_file.get("offline"):
                # An earlier run was killed right before it wrote this. Until then, the plan puts the server into
                # maintenance again.
                write_entries(self.session, {MAINTENANCE: {**state_file, "offline": True}})
                changed = True
            return self._out(state_file, changed, served, self.transport.queue_length())
        # If no component is out of service, an older state file is obsolete, or its run has not changed anything yet.
        fresh = state_file is None or served
        if fresh:
            self._check(states)
        brief = fresh and self.planned and not again
        saved_member = self.member.check(copies_left, dead, brief=brief) if self.member else None
        if fresh and saved_member is None:
            self._check_alone()
        if state_file is None or fresh:
            if saved_member and (earlier := (state_file or {}).get("member")):
                # The previous maintenance may have left the node paused and its databases blocked.
                saved_member["paused"] = saved_member["paused"] and bool(earlier.get("paused"))
                saved_member["policy"] = (
                    earlier["policy"] if saved_member["policy"] == BLOCKED else saved_member["policy"]
                )
            mounted, saving = (
                standalone_databases.databases_before_maintenance(self.shell, self.name)
                if self.mailbox_server
                else ([], [])
            )
            ran = self.transport.runs()
            services = service_snapshot.take_snapshot(self.session)
            # Taking the snapshot may have started the service, if an older state file said that it ran.
            ran = ran or self.transport.runs()
            # A copy, because ``states`` changes with each request.
            components = {name: dict(states[name]) for name in SAVED_COMPONENTS if name in states}
            state_file = {
                "name": self.name,
                "components": components,
                "transport": ran,
                "member": saved_member,
                "mounted": mounted,
                "saving": saving,
                "since": self.session.host_time(),
                TRACKS_HOOKS: True,
            }
            if broken_off and INACTIVE not in states[WIDE].values():
                state_file["served_broken"] = True
            changes: RecordChanges = {MAINTENANCE: state_file, SERVICES: services}
            if layout and is_blocked_by_run:
                changes[GROUP] = activation_block.without_policy(layout)
            write_entries(self.session, changes)
        elif state_file.get("drained") and states[TRANSPORT].get(REQUESTER) != DRAINING:
            # Somebody has activated transport since, so it has to be restarted again.
            state_file["drained"] = False
            write_entries(self.session, {MAINTENANCE: state_file})
        for component in (TRANSPORT, CALLS):
            self.components.ask(states, component, REQUESTER, DRAINING)
        if fresh and self.member and (leaving := self.member.leaving()):
            self._stay(state_file, leaving)
            # The whole check refuses this member if the other one is still in maintenance mode.
            return self.begin(hand_to, copies_left, dead, at_once, again=True, broken_off=broken_off)
        restarts = not state_file.get("drained") and state_file.get("transport", True)
        if restarts:
            self.transport.begin_restart()
        # Transport takes a while to start. Meanwhile a member can give away its duties.
        self._step_back(states)
        if restarts:
            self.transport.end_restart()
        if not state_file.get("drained"):
            state_file["drained"] = True
            write_entries(self.session, {MAINTENANCE: state_file})
        others = self.member.mail_targets(hand_to) if self.member and (self.planned or not hand_to) else hand_to
        left = self.transport.empty(others) if state_file.get("transport", True) else 0
        self.components.ask(states, WIDE, REQUESTER, INACTIVE)
        write_entries(self.session, {MAINTENANCE: {**state_file, "offline": True}})
        return self._out(state_file, True, served, left)

    def _is_still_offline(self, state_file: SavedMaintenance) -> bool:
        """Return whether the registry is enough for a run's repeated check of a standalone server, whose users wait."""
        if not self.session.caller.is_ours or self.planned or state_file.get("member"):
            return False
        is_complete = bool(state_file.get("drained") and state_file.get("offline"))
        return is_complete and obsolete_state.shows_drained_and_offline(self.session)

    def _out(self, state_file: SavedMaintenance, changed: bool, served: bool, left: int | None) -> MaintenanceResult:
        """Return the result for a server in maintenance, with the warning that an interrupted run could not give."""
        due: MaintenanceResult = (
            {"due": [_cut_off(self.name, state_file["saving"])]} if state_file.get("saving") else {}
        )
        by_hand = end_maintenance_commands(self.name, state_file)
        return {"changed": changed, "served": served, "messages_left": left, "by_hand": by_hand, **due}

    def _stay(self, state_file: SavedMaintenance, leaving: Sequence[str]) -> None:
        """Return to service, because another member is in maintenance mode, or another run is putting it there.

        Nothing but component states has been requested yet. Of the members that met, the first by name tries again. For
        any other one this raises Refused.
        """
        write_entries(self.session, {MAINTENANCE: {**state_file, "transport": False}})
        self.end(wait=False, databases=False)
        others, are = " and ".join(leaving), "is" if len(leaving) == 1 else "are"
        if self.name > min(leaving):
            raise Refused(
                f"{others} {are} in maintenance mode, or entering it right now; {self.name} stays in service",
                remedy=f"find out who is working on {others}, and wait until they have finished",
                rule="one-away",
            )
        self.session.progress(f"{others} {are} in maintenance mode, or also entering it; waiting a moment")
        self.session.clock.sleep(_MET)

    def _check(self, states: States) -> None:
        if kept := maintenance_components(states):
            said = ", ".join(f"{name} is {state}" for name, state in kept.items())
            raise Refused(
                f"{self.name} is already in maintenance mode, but this collection did not put it there: {said}",
                remedy="ask who is working on the server; if it was left that way by mistake, run: "
                f"{self.commands_without_file(kept)}",
            )

    def _check_alone(self) -> None:
        """Raise NotKnown if a Cluster service is in use although Exchange names no group: that is no single server."""
        service = self.session.services([CLUSTER_SERVICE]).get(CLUSTER_SERVICE)
        if service and self.mailbox_server and (service.state, service.start_type) != ("stopped", "disabled"):
            raise NotKnown(
                f"{self.name} is a cluster node, but Exchange lists no DAG for it",
                remedy=f"run Get-MailboxServer {quote(self.name)} | Format-List DatabaseAvailabilityGroup; if the "
                "server was removed from its DAG, disable its ClusSvc service",
            )

    def _step_back(self, states: States) -> bool:
        """Take a member out of its group's duties. Return whether there was anything to do."""
        if self.member is None:
            return False
        nodes = self.member.wait_for_others()
        changed = self.member.block()
        changed = self.components.ask(states, COPIES, REQUESTER, INACTIVE) or changed
        return self.member.step_back(nodes) or changed


def _cut_off(name: str, databases: Sequence[str]) -> str:
    return (
        f"A backup of {', '.join(databases)} was running when {name} entered maintenance mode. If it reads from "
        f"{name}, it was interrupted. Check whether it succeeded, and repeat it if not."
    )
