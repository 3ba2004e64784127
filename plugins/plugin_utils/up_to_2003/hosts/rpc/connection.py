# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The connection of a session of the rpc channel, with reconnects, and the code page of the host's texts."""

import time
from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace
from typing import Any

from ....hosts import recording
from ....hosts.addresses import format_address
from ....hosts.clock import RehearsalClock
from ....hosts.console import output as console
from ....hosts.errors import ConnectionLost, DoesNotSign, HostError, ReadOnlyViolation, Unreachable, Unreadable
from ....hosts.registry_fields import Key
from ....hosts.session import Session
from . import host as rpc_host
from .link import Link
from .smb import Broken, Endpoint, Wire

_CODE_PAGE_KEY = r"HKLM\SYSTEM\CurrentControlSet\Control\Nls\CodePage"


class _TimeProbe(Wire):
    """A connection without a logon. It is only for the host's time, which the host sends before that."""

    def _log_on(self, negotiated: tuple[bool, bytes, str]) -> None:
        """Do nothing."""


class ConnectedSession(Session):
    """A session that opens its SMB connection with the first call."""

    def __init__(self, endpoint: Endpoint, *, host: str | None = None, **common: Any) -> None:
        """Create the session; nothing is sent yet. ``host``: name in messages, by default the endpoint's address."""
        super().__init__(host or endpoint.address, **common)
        self.endpoint = endpoint
        self.old_runs_removed = False
        self._link: Link | None = None
        self._code_page_is_known = False
        if isinstance(self.clock, RehearsalClock):
            self.clock.read_estate_time = self._estate_time
        if endpoint.codepage:
            self._use_code_page(endpoint.codepage)

    # ---- connection ------------------------------------------------------------------------------------

    def link(self) -> Link:
        """Return the connection, after making it if necessary. Raises Unreachable."""
        if self._link is not None and not self._link.wire.open:
            # Servers close idle connections. No request was lost.
            self.drop()
        if self._link is None:
            link = self._log_on()
            if isinstance(self.clock, RehearsalClock) and link.wire.server_time:
                self.clock.set_time(link.wire.server_time)
            signed = "signed" if link.wire.signing else "not signed"
            self.trace(f"SMB 1 (NT LM 0.12) to {format_address(self.endpoint.address)}, {signed}")
            self._link = link
        return self._link

    def _log_on(self) -> Link:
        """Return a new connection. A host that has signed in this run can sign, and may only be restarting."""
        has_signed = f"{self.host} has signed SMB 1"
        try:
            link = self.new_link()
            link.files.sleep = self.clock.sleep
        except DoesNotSign:
            if not self.run_facts.knows(has_signed):
                raise
            raise Unreachable(
                f"{self.host} does not accept a signed connection now, although it has signed in this run",
                remedy="check whether it is restarting, and that EnableSecuritySignature has not changed there",
            ) from None
        if link.wire.signing:
            self.run_facts.remember(has_signed)
        return link

    def new_link(self) -> Link:
        """Return another connection. Raises Unreachable."""
        return Link(self.endpoint, self.host)

    def _estate_time(self) -> float | None:
        """Return the time of a simulated estate, which only a new connection receives, or None before the first one."""
        if self._link is None:
            return None
        try:
            probe = _TimeProbe(self.endpoint, self.host)
        except HostError:
            return None
        probe.hang_up()
        return probe.server_time

    def use_short_timeout(self) -> None:
        """Use a shorter timeout for new connections from now on."""
        self.endpoint = replace(self.endpoint, connection_timeout=self.endpoint.short_timeout)

    def sync_rehearsal_clock(self) -> None:
        """Connect now, so that a rehearsal's clock knows the estate's time before its first use."""
        with suppress(HostError):
            self.link()

    def drop(self) -> None:
        """Close a broken connection."""
        link = self._link
        self._link = None
        if link is not None:
            link.drop()

    def reconnect(self) -> None:
        """Close the connection. The next call opens a new one."""
        self.drop()

    def close(self) -> None:
        """Log off, and close the connection."""
        link = self._link
        self._link = None
        if link is not None:
            link.close()

    def attempt[T](self, action: Callable[[Link], T], tries: int = 3) -> T:
        """Run an idempotent action, and retry it on a new connection. Raises Unreachable after the last try."""
        for number in range(1, tries + 1):
            try:
                return action(self.link())
            except Broken as error:
                self.drop()
                self.trace(f"the connection broke: {error}")
                if number == tries:
                    raise Unreachable(
                        f"the connection to {self.host} was lost: {error}", remedy="check network and host"
                    ) from None
        raise AssertionError("unreachable")

    def attempt_and_record[T](
        self, what: str, subject: str | list[str] | None, action: Callable[[Link], T], **details: Any
    ) -> T:
        """Run ``attempt``, and record its result for a capture. The other arguments describe the request."""
        return recording.record_answer("calls", self, (what, subject, details), self.attempt(action))

    def alter[T](self, what: str, action: Callable[[Link], T], *, idempotent: bool = True) -> T:
        """Run an action that changes the host. If it is ``idempotent``, it is repeated after a broken connection.

        Raises ReadOnlyViolation, and ConnectionLost if it is unknown whether the action has worked.
        """
        if self.read_only:
            raise ReadOnlyViolation(f"{what} on {self.host}: nothing is changed in a read-only session")
        self.trace(f"CHANGE {what}")
        tries = 2 if idempotent else 1
        for number in range(1, tries + 1):
            link = self._link_for_change(what, is_retry=number > 1)
            self.mutated = True
            try:
                return action(link)
            except Broken as error:
                self.drop()
                if number == tries:
                    raise _connection_lost(self.host, what, str(error)) from None
                self.trace(f"{what}: retrying after: {error}")
        raise AssertionError("unreachable")

    def _link_for_change(self, what: str, *, is_retry: bool) -> Link:
        """Return the connection. Before a retry its loss means that the first try may have made the change."""
        try:
            return self.link()
        except Unreachable as error:
            if is_retry:
                raise _connection_lost(self.host, what, error.message) from None
            raise

    @staticmethod
    def real_time() -> float:
        """Return the control node's time in seconds, even if the session has another clock."""
        return time.monotonic()

    def host_clock(self, link: Link) -> float:
        """Return the time of the host's clock in epoch seconds."""
        now = rpc_host.clock_of(link.pipes)[0]
        if isinstance(self.clock, RehearsalClock):
            self.clock.set_time(now)
        return now

    # ---- text --------------------------------------------------------------------------------------------

    def _use_code_page(self, page: int) -> None:
        self._set_encoding(page)
        self._code_page_is_known = True

    def read_code_page(self) -> None:
        """Read the host's OEM code page from its registry, unless it is known."""
        if self._code_page_is_known:
            return
        page = Key(_CODE_PAGE_KEY, self.host, self.attempt(lambda link: link.registry.values(_CODE_PAGE_KEY))).value(
            "OEMCP"
        )
        if page is None:
            raise Unreadable(
                f"{self.host} does not report its code page",
                remedy="set the option codepage (variable mailops_exchange_codepage), for example to 437",
            )
        self._use_code_page(page)

    def check_text(self, text: str) -> None:
        """Raise Refused if the text has characters that the host's console cannot write."""
        if not text.isascii():
            self.read_code_page()
        super().check_text(text)

    def decode(self, data: bytes) -> str:
        """Return the text in the output of a program or in a file of the host."""
        return console.decode(data, self._read_encoding)

    def _read_encoding(self) -> str:
        self.read_code_page()
        return self.encoding


def _connection_lost(host: str, what: str, cause: str) -> ConnectionLost:
    return ConnectionLost(
        f"the connection to {host} was lost, and it is unknown whether this completed: {what} ({cause})",
        remedy="check the state of the host",
    )
