# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Installs a service pack on the node that owns the group of Exchange 5.5, which is an outage.

Setup takes the services of that group offline, and brings them online again [V, KB 328839: C4, Q248138]. The times of
the outage are recorded, and the group is checked afterwards.
"""

from collections.abc import Sequence
from contextlib import suppress
from typing import Any

from ....exchange.installer.install import InstallOutcome, install
from ....exchange.installer.virtual_server_troubles import explain_failures
from ....exchange.maintenance import interfering_services
from ....formats.cluster import ServerEvent
from ....formats.host import CLUSTER_SERVICE
from ....formats.states import ResourceState
from ....formats.update import Update
from ....hosts.computer import computer_name
from ....hosts.errors import CommandFailed, ConnectionLost, HostError, Refused, Unreachable, Unreadable, WaitTimeout
from ....hosts.session import Session
from ....hosts.timeouts import at_least, remainder
from ...cluster import operations
from ...cluster.run_and_wait import STABLE_READINGS, TRANSIENT_ERRORS
from ...cluster.state_reader import read_cluster
from .cluster55 import find_exchange_group, move_offline, read_when_ready, services_of

_AGENT_SECONDS = 60.0
"""The longest time for which mail waits for the start of each agent."""


class Outage:
    """Start and end of the group's outage, as shown by the states of its services on this node."""

    def __init__(self, session: Session, group: str, services: Sequence[str], other_groups: Sequence[str] = ()) -> None:
        """Begin without an outage. ``services``: those behind the group's resources."""
        self.group = group
        self.other_groups = other_groups
        """The other groups that this node owns before Setup."""
        self._session = session
        self._services = list(services)
        self._last_seen_running: float | None = None
        self._offline_at: float | None = None
        self._online_at: float | None = None
        self._earlier_events: list[ServerEvent] = []
        self._is_restarting = False
        self._has_restarted = False

    def follow_restart(self) -> None:
        """Record that a restart has taken the group offline. It may come online on either node."""
        self.begin(self._last_seen_running or self._session.clock.now())
        self._online_at = None
        self._is_restarting = True
        self._has_restarted = True

    def poll(self) -> None:
        """Read the services once. If the host does not respond now, the next call reads them."""
        try:
            is_online = self._is_online()
        except Unreachable, ConnectionLost:
            raise
        except HostError as error:
            self._session.progress(f"the services of {self.group} cannot be read: {error.message}")
            return

        now = self._session.clock.now()
        if not is_online:
            # The outage began after all of them were last seen running. It may be overstated, but never understated.
            self.begin(now if self._last_seen_running is None else self._last_seen_running)
            self._online_at = None
        elif self._is_restarting:
            # Setup will cause an outage of its own.
            self.end()
            self._earlier_events = self.events
            self._offline_at = None
            self._online_at = None
            self._last_seen_running = now
            self._is_restarting = False
        elif self._offline_at is None:
            self._last_seen_running = now
        elif self._online_at is None:
            self._online_at = now

    def _is_online(self) -> bool:
        if self._has_restarted:
            group = read_cluster(self._session).groups.get(self.group)
            return group is not None and group.state == "online"
        services = self._session.services(self._services)
        return all(name in services and services[name].state == "running" for name in self._services)

    def begin(self, at: float) -> None:
        """Record the start of the outage, also if no reading has seen it."""
        if self._offline_at is None:
            self._offline_at = max([at, *(event["at"] for event in self._earlier_events)])

    def end(self) -> None:
        """Record that the group is online again."""
        if self._online_at is None:
            self._online_at = self._session.clock.now()

    @property
    def is_before_outage(self) -> bool:
        """True while no reading has found the group offline."""
        return self._offline_at is None

    @property
    def is_ongoing(self) -> bool:
        """True while the group is still offline."""
        return self._offline_at is not None and self._online_at is None

    @property
    def events(self) -> list[ServerEvent]:
        """The events in the format of results."""
        events = list(self._earlier_events)
        if self._offline_at is not None:
            events.append({"virtual_server": self.group, "event": "offline", "at": self._offline_at})
            if self._online_at is not None:
                events.append({"virtual_server": self.group, "event": "online", "at": self._online_at})
        return events


def install_during_outage(
    session: Session, update: Update, outage: Outage, *, timeout: float, **options: Any
) -> InstallOutcome:
    """Run ``install.install``, record the outage of the group, and wait for its end.

    The result, and the details of an error, also contain ``events``. If a successful setup leaves the group offline, it
    is brought online on this node. Raises CommandFailed if that fails.
    """
    started = session.clock.now()
    try:
        result = install(session, update, timeout=timeout, watch=outage, **options)
        if result["changed"] and result["success"] and result["before"] != result["after"]:
            outage.begin(started)
        seconds_left = at_least(remainder(timeout, session.clock.now() - started), 600.0)
        if not _wait_until_online(session, outage, seconds_left) and result["success"]:
            _undo_failover(session, outage, seconds_left)
            _start_agents(session)
            session.progress(f"Setup has left {outage.group} offline; bringing it online")
            with explain_failures(session, str(update["product"])):
                operations.bring_online(session, outage.group, seconds_left)
            outage.end()
    except HostError as error:
        error.typed_details["events"] = outage.events
        if isinstance(error, WaitTimeout) and outage.is_ongoing:
            error.remedy = f"{outage.group} is offline until Setup finishes, so act now. {error.remedy}"
        raise
    return {**result, "events": outage.events}


def outage_to_watch(session: Session) -> Outage | None:
    """Return the outage to record if this node owns the group, or else None."""
    service = session.services([CLUSTER_SERVICE]).get(CLUSTER_SERVICE)
    if service is None or service.state == "stopped":
        return None
    state = read_when_ready(session)
    group = find_exchange_group(state.to_dict()) if state.service == "running" else None
    if group is None or state.groups[group].owner.casefold() != computer_name(session).casefold():
        return None
    owner = state.groups[group].owner
    other_groups = [name for name, other in state.groups.items() if name != group and other.owner == owner]
    return Outage(session, group, services_of(state, group), other_groups)


def _start_agents(session: Session) -> None:
    """Try to start the agents that a run has stopped. One that needs the store is left to the step start_services."""
    if not session.caller.is_ours:
        return
    with suppress(CommandFailed, Unreadable):
        if saved := interfering_services.read_state_file(session):
            interfering_services.start_saved(session, saved, _AGENT_SECONDS)


def _undo_failover(session: Session, outage: Outage, timeout: float) -> None:
    """Move the groups back that a restart has failed over. The other node's programs cannot open upgraded databases."""
    this_node = computer_name(session)
    if read_when_ready(session).groups[outage.group].owner.casefold() == this_node.casefold():
        return
    move_offline(session, outage.group, this_node, timeout)
    for group in outage.other_groups:
        # If it stays, the step that stops the other node's Cluster service says so. Mail must not wait for that.
        with suppress(CommandFailed, Refused):
            operations.move_group(session, group, this_node, timeout)


def _wait_until_online(session: Session, outage: Outage, timeout: float) -> bool:
    """Wait while the group's state is transient, and return whether it is online in the end. ``timeout``: seconds."""
    last_states: dict[str, ResourceState] | None = None
    equal_readings = 0

    def poll() -> bool | None:
        nonlocal last_states, equal_readings
        state = read_cluster(session)
        states = {name: resource.state for name, resource in state.resources_of(outage.group).items()}
        if state.service == "running" and state.groups[outage.group].state == "online":
            outage.end()
            return True
        equal_readings = equal_readings + 1 if states == last_states else 1
        last_states = states
        is_transient = not states or not operations.UNDECIDED_STATES.isdisjoint(states.values())
        if is_transient or equal_readings < STABLE_READINGS:
            return None
        return False

    return session.wait(poll, what=f"{outage.group} to be online again", timeout=timeout, tolerate=TRANSIENT_ERRORS)
