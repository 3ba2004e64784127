# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Put a server with Exchange 2013 or later into maintenance mode, and take it out again.

The order follows Microsoft's documents, for standalone servers and for members of a DAG [V]: drain transport, which
takes effect only when its service restarts; take a member out of its duties in the DAG; redirect messages to another
server; then take all components offline. The original state is saved on the server first. Therefore a later run can
restore exactly what was changed, under the same requester.

Three keys of the state file record the progress: ``transport`` says that the transport service ran before, ``drained``
that it has been restarted in the state Draining, and ``offline`` that all steps are done.

In a result, ``by_hand`` are the commands that end maintenance mode, and ``due`` the follow-up tasks.
"""

from collections.abc import Iterable, Sequence
from typing import Any

from ...cmdlets.result_fields import NotKnown
from ...dag.manual_commands import end_maintenance_commands
from ...dag.names import quote
from ...dag.state import BLOCKED
from ...formats.components import (
    DRAINING,
    HIGH_AVAILABILITY,
    HUB_TRANSPORT,
    INACTIVE,
    MAINTENANCE_COMPONENTS,
    MAINTENANCE_REQUESTER,
    SERVER_WIDE_OFFLINE,
    UM_CALL_ROUTER,
    ComponentStates,
    maintenance_components,
)
from ...formats.host import CLUSTER_SERVICE
from ...formats.state_files import RecordChanges, SavedDatabases, SavedMaintenance, SavedMember
from ...hosts.errors import Refused
from ..state_files.server_record import DAG_LAYOUT, MAINTENANCE, SERVICES, TRACKS_HOOKS, read_record, write_entries
from . import activation_block, maintenance_end, obsolete_state, service_snapshot, standalone_databases
from .maintenance_base import MaintenanceBase
from .maintenance_result import MaintenanceResult

_COLLISION_BACKOFF_SECONDS = 60.0
"""Seconds until another server is back in service that began its maintenance at the same moment."""


class Maintenance(MaintenanceBase):
    """One server that is put into maintenance, or returns to service."""

    def serving(self) -> bool:
        """Return whether no component is out of service for maintenance."""
        return not maintenance_components(self.components.read())

    def end(self, **options: Any) -> MaintenanceResult:
        """Take the server out of maintenance mode. ``options``: the fields of ``MaintenanceEnd``."""
        return maintenance_end.MaintenanceEnd(self, **options).run()

    def begin(
        self,
        redirect_to: Sequence[str],
        copies_left: int | None = None,
        dead: Sequence[str] = (),
        at_once: Sequence[str] = (),
        *,
        is_second_attempt: bool = False,
        broken_off: bool = False,
    ) -> MaintenanceResult:
        """Put the server into maintenance. Its messages go to the servers in ``redirect_to`` (full names), if any.

        If the server is in maintenance already, its state is read again, and whatever has become active is taken
        offline again. Like ``end``, this returns whether the server ``served`` before.

        ``copies_left``: how many copies of each database have to remain on other members.
        ``dead``: members of the DAG that will not return.
        ``at_once``: members that are in maintenance at the same time.
        ``is_second_attempt``: the first attempt has met another member in maintenance mode.
        ``broken_off``: an installation has broken off, which the caller does not finish.
        """
        record = read_record(self.session)
        state_file = record.get(MAINTENANCE)
        if state_file and self._is_still_offline(state_file):
            return self._entered_result(state_file, changed=False, was_in_service=False, messages_left=None)

        # The entry has the member's own activation policy if this run has blocked the member for its switchovers.
        dag_entry = record.get(DAG_LAYOUT)
        block_entry = dag_entry if activation_block.is_left_by_run(dag_entry) else None
        if self.member:
            self.member.at_once = at_once
            if block_entry and self.member.policy == BLOCKED:
                self.member.own_policy = block_entry["policy"]

        states = self.components.read()
        was_in_service = not maintenance_components(states)
        if (
            state_file
            and state_file.get("drained")
            and states[SERVER_WIDE_OFFLINE].get(MAINTENANCE_REQUESTER) == INACTIVE
        ):
            changed = self._keep_in_maintenance(state_file, states)
            messages_left = self.transport.queue_length()
            return self._entered_result(
                state_file, changed=changed, was_in_service=was_in_service, messages_left=messages_left
            )

        # If no component is out of service, an older state file is obsolete, or its run has not changed anything yet.
        is_new_maintenance = state_file is None or was_in_service
        if is_new_maintenance:
            self._refuse_foreign_maintenance(states)
        may_check_briefly = is_new_maintenance and self.planned and not is_second_attempt
        saved_member = self.member.check(copies_left, dead, brief=may_check_briefly) if self.member else None
        if is_new_maintenance and saved_member is None:
            self._check_is_standalone()
        if state_file is None or is_new_maintenance:
            if saved_member and state_file:
                _keep_earlier_originals(saved_member, state_file.get("member"))
            state_file = self._save_original_state(states, saved_member, block_entry, broken_off=broken_off)
        elif state_file.get("drained") and states[HUB_TRANSPORT].get(MAINTENANCE_REQUESTER) != DRAINING:
            # Somebody has activated transport since, so it has to be restarted again.
            state_file["drained"] = False
            write_entries(self.session, {MAINTENANCE: state_file})

        for component in (HUB_TRANSPORT, UM_CALL_ROUTER):
            self.components.request_state(states, component, MAINTENANCE_REQUESTER, DRAINING)
        if is_new_maintenance and self.member and (other_members := self.member.members_in_maintenance()):
            self._back_off(state_file, other_members)
            # The whole check refuses this member if the other one is still in maintenance mode.
            return self.begin(redirect_to, copies_left, dead, at_once, is_second_attempt=True, broken_off=broken_off)

        messages_left = self._drain_and_take_offline(state_file, states, redirect_to)
        return self._entered_result(
            state_file, changed=True, was_in_service=was_in_service, messages_left=messages_left
        )

    def _keep_in_maintenance(self, state_file: SavedMaintenance, states: ComponentStates) -> bool:
        """Take offline again what has become active on a server in maintenance mode. Return whether anything had."""
        changed = self.components.request_state(states, HUB_TRANSPORT, MAINTENANCE_REQUESTER, DRAINING)
        if state_file.get("member") and self._hand_over_duties(states):
            changed = True
        if not state_file.get("offline"):
            # An earlier run was killed right before it wrote this. Until then, the plan puts the server into
            # maintenance again.
            write_entries(self.session, {MAINTENANCE: {**state_file, "offline": True}})
            changed = True
        return changed

    def _save_original_state(
        self,
        states: ComponentStates,
        saved_member: SavedMember | None,
        block_entry: SavedDatabases | None,
        *,
        broken_off: bool,
    ) -> SavedMaintenance:
        """Write how the server is before its maintenance, with a snapshot of its services. Return the new entry."""
        mounted: list[str] = []
        being_backed_up: list[str] = []
        if self.mailbox_server:
            mounted, being_backed_up = standalone_databases.databases_before_maintenance(self.shell, self.name)

        transport_ran = self.transport.is_running()
        services = service_snapshot.take_snapshot(self.session)
        if not transport_ran:
            # Taking the snapshot may have started the service, if an older state file said that it ran.
            transport_ran = self.transport.is_running()

        # A copy, because ``states`` changes with each request.
        components = {name: dict(states[name]) for name in MAINTENANCE_COMPONENTS if name in states}
        state_file: SavedMaintenance = {
            "name": self.name,
            "components": components,
            "transport": transport_ran,
            "member": saved_member,
            "mounted": mounted,
            "saving": being_backed_up,
            "since": self.session.host_time(),
            TRACKS_HOOKS: True,
        }
        if broken_off and INACTIVE not in states[SERVER_WIDE_OFFLINE].values():
            # It has served users with the broken installation, so it may return to service with it, too.
            state_file["served_broken"] = True

        changes: RecordChanges = {MAINTENANCE: state_file, SERVICES: services}
        if block_entry:
            # From now on the member's own policy is in ``saved_member``.
            changes[DAG_LAYOUT] = activation_block.without_policy(block_entry)
        write_entries(self.session, changes)
        return state_file

    def _drain_and_take_offline(
        self, state_file: SavedMaintenance, states: ComponentStates, redirect_to: Sequence[str]
    ) -> int | None:
        """Do the steps after transport was set to Draining. Return how many messages remain, or None if unknown."""
        transport_ran = state_file.get("transport", True)
        must_restart_transport = transport_ran and not state_file.get("drained")
        if must_restart_transport:
            self.transport.begin_restart()
        # Transport takes a while to start. Meanwhile a member can hand over its duties.
        self._hand_over_duties(states)
        if must_restart_transport:
            self.transport.end_restart()
        if not state_file.get("drained"):
            state_file["drained"] = True
            write_entries(self.session, {MAINTENANCE: state_file})

        redirect_targets: Iterable[str] = redirect_to
        if self.member and (self.planned or not redirect_to):
            redirect_targets = self.member.mail_targets(redirect_to)
        messages_left = self.transport.empty_queues(redirect_targets) if transport_ran else 0
        self.components.request_state(states, SERVER_WIDE_OFFLINE, MAINTENANCE_REQUESTER, INACTIVE)
        write_entries(self.session, {MAINTENANCE: {**state_file, "offline": True}})
        if self.planned and (self.member or not obsolete_state.shows_drained_and_offline(self.session)):
            # The last check before the installer. Draining takes minutes, in which an administrator may have moved a
            # database back. The return to service needs the states, which may be unreadable once one is inactive.
            self._hand_over_duties(self.components.read())
        return messages_left

    def _is_still_offline(self, state_file: SavedMaintenance) -> bool:
        """Return whether the registry is enough for a run's repeated check of a standalone server, whose users wait."""
        if not self.session.caller.is_ours or self.planned or state_file.get("member"):
            return False
        is_complete = bool(state_file.get("drained") and state_file.get("offline"))
        return is_complete and obsolete_state.shows_drained_and_offline(self.session)

    def _entered_result(
        self, state_file: SavedMaintenance, *, changed: bool, was_in_service: bool, messages_left: int | None
    ) -> MaintenanceResult:
        """Return the result for a server in maintenance, with the warning that an interrupted run could not give."""
        result: MaintenanceResult = {
            "changed": changed,
            "served": was_in_service,
            "messages_left": messages_left,
            "by_hand": end_maintenance_commands(self.name, state_file),
        }
        if being_backed_up := state_file.get("saving"):
            result["due"] = [_interrupted_backup_message(self.name, being_backed_up)]
        return result

    def _back_off(self, state_file: SavedMaintenance, other_members: Sequence[str]) -> None:
        """Return to service, because another member is in maintenance mode, or another run is putting it there.

        Nothing but component states has been requested yet. Of the members that met, the first by name tries again. For
        any other one this raises Refused.
        """
        write_entries(self.session, {MAINTENANCE: {**state_file, "transport": False}})
        self.end(wait=False, databases=False)
        others = " and ".join(other_members)
        verb = "is" if len(other_members) == 1 else "are"
        if self.name > min(other_members):
            raise Refused(
                f"{others} {verb} in maintenance mode, or entering it right now; {self.name} stays in service",
                remedy=f"find out who is working on {others}, and wait until they have finished",
                rule="one-away",
            )
        self.session.progress(f"{others} {verb} in maintenance mode, or also entering it; waiting a moment")
        self.session.clock.sleep(_COLLISION_BACKOFF_SECONDS)

    def _refuse_foreign_maintenance(self, states: ComponentStates) -> None:
        """Raise Refused if components are in maintenance mode although no state file says so."""
        if components := maintenance_components(states):
            summary = ", ".join(f"{name} is {state}" for name, state in components.items())
            raise Refused(
                f"{self.name} is already in maintenance mode, but this collection did not put it there: {summary}",
                remedy="ask who is working on the server; if it was left that way by mistake, run: "
                f"{self.commands_without_file(components)}",
            )

    def _check_is_standalone(self) -> None:
        """Raise NotKnown if a Cluster service is in use although Exchange names no DAG for the server."""
        service = self.session.services([CLUSTER_SERVICE]).get(CLUSTER_SERVICE)
        if service and self.mailbox_server and (service.state, service.start_type) != ("stopped", "disabled"):
            raise NotKnown(
                f"{self.name} is a cluster node, but Exchange lists no DAG for it",
                remedy=f"run Get-MailboxServer {quote(self.name)} | Format-List DatabaseAvailabilityGroup; if the "
                "server was removed from its DAG, disable its ClusSvc service",
            )

    def _hand_over_duties(self, states: ComponentStates) -> bool:
        """Take a member out of its duties in the DAG. Return whether there was anything to do."""
        if self.member is None:
            return False
        nodes = self.member.wait_for_others(self.needs_repair)
        has_blocked = self.member.block()
        has_deactivated = self.components.request_state(states, HIGH_AVAILABILITY, MAINTENANCE_REQUESTER, INACTIVE)
        has_handed_over = self.member.hand_over_duties(nodes)
        return has_blocked or has_deactivated or has_handed_over


def _keep_earlier_originals(saved_member: SavedMember, earlier: SavedMember | None) -> None:
    """Correct ``saved_member`` if the previous maintenance has left the node paused or its databases blocked."""
    if not earlier:
        return
    if not earlier.get("paused"):
        saved_member["paused"] = False
    if saved_member["policy"] == BLOCKED:
        saved_member["policy"] = earlier["policy"]


def _interrupted_backup_message(name: str, databases: Sequence[str]) -> str:
    return (
        f"A backup of {', '.join(databases)} was running when {name} entered maintenance mode. If it reads from "
        f"{name}, it was interrupted. Check whether it succeeded, and repeat it if not."
    )
