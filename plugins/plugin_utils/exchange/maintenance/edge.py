# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Maintenance of an Edge Transport server.

It has no remote shell and is in no domain [V], so everything is done on the server itself. Its transport is paused: it
accepts no new mail, but still delivers what it has. Senders use another server, or retry later. The queues are read
from performance counters, which need no cmdlets.
"""

from __future__ import annotations

from contextlib import suppress
from dataclasses import dataclass
from typing import Any

from ...hosts.console import services
from ...hosts.errors import Refused, Unreadable, WaitTimeout
from ...hosts.session import Session
from ..catalogue.modern_exchange import EDGE, ROLES_KEY
from ..state_files.server_record import (
    MAINTENANCE,
    MISSING,
    SERVICES,
    TRACKS_HOOKS,
    read_entry,
    read_record,
    write_entries,
)
from . import configuration_backup, default_start_types, service_snapshot
from .deferred_errors import DeferredErrors
from .incomplete_recovery import IncompleteRecovery
from .maintenance_result import MaintenanceResult

SERVICE = "MSExchangeTransport"
KEY = rf"{ROLES_KEY}\EdgeTransportRole"
"""Key that only an Edge Transport server has [V]."""
RUNNING, PAUSED, STOPPED = "running", "paused", "stopped"
# Class and properties as monitoring tools query them, names of the counters as in Microsoft's lists [V]. Messages that
# cannot be delivered at all (poison, unreachable) are not included, because they would be waited for in vain.
_QUEUES = "Win32_PerfFormattedData_MSExchangeTransportQueues_MSExchangeTransportQueues"
_UNTOLD = 60.0
"""Seconds for which the counters may be missing."""
_LENGTHS = (
    "InternalAggregateDeliveryQueueLengthAllInternalQueues",
    "ExternalAggregateDeliveryQueueLengthAllExternalQueues",
    "SubmissionQueueLength",
)


def is_edge(session: Session) -> bool:
    """Return whether the host is an Edge Transport server."""
    return session.registry_key(KEY).there


@dataclass
class EdgeMaintenance:
    """One server. ``timeout``: seconds for its services; ``queue_timeout``: for its queues to become empty."""

    session: Session
    name: str
    timeout: float
    queue_timeout: float

    def serving(self) -> bool:
        """Return whether the server accepts mail."""
        return self._state() == RUNNING

    def is_paused(self) -> bool:
        """Return whether transport is paused, so that it accepts no new mail."""
        return self._state() == PAUSED

    def _state(self) -> str:
        service = self.session.services([SERVICE]).get(SERVICE)
        return STOPPED if service is None else service.state

    def begin(self, *unused: Any, broken_off: bool = False) -> MaintenanceResult:
        """Stop accepting mail, and deliver the queues. Like ``end``, this returns whether the server ``served`` before.

        If a run has done so already, the state is checked again, because a restart ends the pause.
        """
        state, state_file = self._state(), read_entry(self.session, MAINTENANCE)
        served = state == RUNNING
        if state_file is None:
            if state == PAUSED:
                raise Refused(
                    f"transport on {self.name} is paused, but not by this collection",
                    remedy="ask who is working on the server; if it was left paused by mistake, run: sc continue "
                    f"{SERVICE}",
                )
            services_before = service_snapshot.take_snapshot(self.session)
            if not served:
                # Taking the snapshot may have started the service, if an older state file said that it ran. Then it has
                # to be paused.
                state = self._state()
            state_file = {"name": self.name, "role": EDGE, "transport": state == RUNNING, "offline": False}
            state_file |= {"since": self.session.host_time(), TRACKS_HOOKS: True}
            if broken_off and served:
                state_file["served_broken"] = True
            write_entries(self.session, {MAINTENANCE: state_file, SERVICES: services_before})
        changed = state == RUNNING and services.pause(self.session, SERVICE, self.timeout)
        left = self._empty() if changed or not state_file.get("offline") else 0
        if not state_file.get("offline"):
            write_entries(self.session, {MAINTENANCE: {**state_file, "offline": True}})
            changed = True
        return {"changed": changed, "served": served, "messages_left": left}

    def end(self, *, wait: bool = True, retry: bool = True, **unused: Any) -> MaintenanceResult:
        """Accept mail again, and restore the services.

        ``retry``: whether to wait again for services that did not run when the server was last returned to service.
        """
        entries, state = read_record(self.session), None
        state_file, before = entries.get(MAINTENANCE), IncompleteRecovery.read(entries.get(MISSING))
        with suppress(Unreadable):
            state = self._state()
        if state_file is None and state == PAUSED:
            raise Refused(
                f"transport on {self.name} is paused, but not by this collection",
                remedy="ask who is working on the server; if it was left paused by mistake, run: sc continue "
                f"{SERVICE}",
            )
        wrong = DeferredErrors()
        kept, started = default_start_types.start(self.session, wrong)
        if state_file is None and before.lacks and not retry:
            return {"changed": started, "served": state == RUNNING, "lifted": []}
        if state_file is not None and state_file.get("transport", True):
            wrong.attempt(self._resume)
        down: list[str] = []
        wrong.attempt(lambda: down.extend(kept.wait(self.timeout if wait else 0)))
        wrong.add_services(self.name, down)
        missing = IncompleteRecovery(tuple(down), before=before.before_installer)
        missing.save(kept, wrong, down)
        wrong.check(f"{self.name} is back in service, but not everything was restored", no_mail=missing.stops_mail)
        if state_file is None:
            return {"changed": started, "served": state == RUNNING, "lifted": []}
        result: MaintenanceResult = {"changed": True, "served": state == RUNNING, "lifted": []}
        if due := configuration_backup.find_settings_lost_in_setup(self.session):
            result["due"] = due
        return result

    def _resume(self) -> None:
        try:
            services.resume(self.session, SERVICE, self.timeout)
        except Unreadable:
            # An unknown state is no reason to leave the service paused.
            output = self.session.control_service(SERVICE, "continue")
            if output.exit_code != 0:
                raise

    def _queue_length(self) -> int | None:
        """Return how many messages are waiting, or None while transport does not report it."""
        counters = self.session.counters(_QUEUES, "_total")
        return (
            None if counters is None or _LENGTHS[0] not in counters else sum(counters.get(name, 0) for name in _LENGTHS)
        )

    def _empty(self) -> int | None:
        """Wait until the queues are empty. Return how many messages remain at the timeout, or None if unknown.

        If the counters are missing for a while, this stops waiting, because the messages are safe on the disk.
        """
        last: list[int | None] = [None]
        told = self.session.clock.now()

        def empty() -> bool | None:
            nonlocal told
            last[0], now = self._queue_length(), self.session.clock.now()
            told = now if last[0] is not None else told
            return True if last[0] == 0 or now - told > _UNTOLD else None

        with suppress(WaitTimeout):
            self.session.wait(empty, what="the queues to drain", timeout=self.queue_timeout)
        if last[0] != 0:
            left = "queued messages stay" if last[0] is None else f"{last[0]} messages stay"
            self.session.progress(f"{left} on the server's disk until it is back in service")
        return last[0]
