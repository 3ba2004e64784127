# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A server that a run has changed, and that then does not respond for a while: after a crash, or without a network.

The run's own tasks wait for it once, for ``reach_timeout`` in all. After that timeout they still try the server, but
do not wait again until it has responded.
"""

from collections.abc import Mapping
from contextlib import suppress
from math import inf
from typing import Any

from ...exchange.installer.preparations import MailStaysOffline
from ...formats import run_clock
from ...hosts.boot_times import read_uptime
from ...hosts.errors import HostError, Unreachable, Unreadable, WaitTimeout
from ...hosts.lost_contact import is_silence
from ...hosts.restart import NODE_LOST_SECONDS, SETTLE_SECONDS, settle
from ...hosts.session import Session
from ...hosts.timeouts import Timeout, remainder
from ...legacy_loader import legacy_for_host
from ...rolling.data_format import Turn
from ...run.progress import STATE
from ...run.run_state import HostState
from ...settings.spec import PREFIX
from .reachability import wait_for_response

_UNNOTICED_SECONDS = 120.0
"""Seconds for which a host may have been away when a task notices that."""
_DEAD_SECONDS = 3600.0
"""Seconds of silence after which not even the rescue's restart, which has its own timeout, waits for a host."""


class Absence:
    """The absence of the host of a task."""

    def __init__(self, session: Session) -> None:
        self._session = session
        self._changed = f"this run has changed {session.host}"
        self._dead = f"this run has waited an hour for {session.host}"
        self._lost_at = 0.0

    def remember_change(self) -> None:
        """Remember that the run changes the host, so that later tasks wait for it."""
        self._session.run_facts.remember(self._changed)

    def remember_response(self) -> None:
        """Remember that the host has responded, so that a new absence gets a new wait."""
        self._session.run_facts.forget(_given_up_fact(self._session.host))
        self._session.run_facts.forget(self._dead)

    def remember_failure(self, error: Exception, reach_timeout: float) -> None:
        """Remember it if a task has failed after it has waited for the host, so that the rescue does not wait again."""
        session = self._session
        silent_seconds = session.caller.silence.seconds(session.clock.now())
        if silent_seconds >= min(reach_timeout, NODE_LOST_SECONDS) or isinstance(error, MailStaysOffline):
            give_up_host(session, session.host)
        if silent_seconds >= _DEAD_SECONDS:
            session.run_facts.remember(self._dead)

    @property
    def is_dead(self) -> bool:
        """True if a task has waited an hour for the host, which has not responded since."""
        return self._session.run_facts.knows(self._dead)

    def seconds_left(self, reach_timeout: float) -> float:
        """Return what the host's silence has left of the setting ``reach_timeout``."""
        session = self._session
        if is_given_up(session, session.host):
            return 0.0
        silent_seconds = session.caller.silence.seconds(session.clock.now())
        return remainder(Timeout.of(reach_timeout, f"{PREFIX}reach_timeout"), silent_seconds)

    def wait(self, error: Exception, reach_timeout: float) -> str:
        """Wait for the host if a task has failed for lack of it. Return the follow-up task once it is back, else "".

        The time for which the task itself has waited counts.
        """
        session = self._session
        silent_seconds = session.caller.silence.seconds(session.clock.now())
        self._lost_at = session.clock.now() - silent_seconds
        has_waited = silent_seconds >= reach_timeout or is_given_up(session, session.host)
        if has_waited or not session.run_facts.knows(self._changed):
            return ""

        session.on_lost_contact = None
        is_lost = isinstance(error, Unreachable) and is_silence(error)
        if isinstance(error, WaitTimeout) and silent_seconds and error.details.get("waited", inf) < reach_timeout:
            # A short wait has ended in silence, which may have been that of another server.
            is_lost = not wait_for_response(session, 0)
        if not is_lost or not wait_for_response(session, reach_timeout - silent_seconds):
            return ""

        back_at = run_clock.at(session.clock.now())
        session.progress("it responds again")
        # Windows responds before its services have started.
        with suppress(WaitTimeout):
            settle(session, min(reach_timeout, SETTLE_SECONDS))
        return (
            f"{session.host}: A task lost contact with the server until {back_at:%H:%M} {run_clock.zone_name(back_at)}."
            " Find the cause in the network, or in the System log (event 6008)."
        )

    @property
    def may_have_restarted(self) -> bool:
        """True unless Windows has run since before the absence that ``wait`` has seen."""
        session = self._session
        uptime = None
        with suppress(Unreadable):
            uptime = read_uptime(session, session.boot_time())
        return uptime is None or uptime < session.clock.now() - self._lost_at + _UNNOTICED_SECONDS

    @property
    def has_cost_mail(self) -> bool:
        """True if a virtual server of the host's cluster has failed. Only the rescue brings it back."""
        legacy = legacy_for_host(self._session)
        with suppress(HostError):
            return legacy is not None and legacy.has_failed_mail(legacy.read_cluster(self._session))
        return False


def give_up_host(session: Session, host: str) -> None:
    """Remember that the run has given up its wait for a host."""
    session.run_facts.remember(_given_up_fact(host))


def is_given_up(session: Session, host: str) -> bool:
    """Return whether the run has given up its wait for a host, and has had no response since."""
    return session.run_facts.knows(_given_up_fact(host))


def _given_up_fact(host: str) -> str:
    return f"this run has given up its wait for {host}"


def is_run_stopping(variables: Mapping[str, Any]) -> bool:
    """Return whether a server has failed, and the task's own is not being updated. No wait may delay the alarm then."""
    if HostState.of(variables.get(STATE)).status == "updating":
        return False
    hosts = variables.get("ansible_play_hosts_all") or ()
    return any(HostState.of(variables["hostvars"][host].get(STATE)).problems for host in hosts)


def loses_preparation_by_restart(turn: Turn) -> bool:
    """Return whether a restart undoes a step before Setup that no guard reads again.

    These are the stop of Exchange 5.5, and the pause of an Edge Transport server.
    """
    return turn["role"] == "exchange_edge" or any(step["step"] == "stop_exchange" for step in turn["steps"])
