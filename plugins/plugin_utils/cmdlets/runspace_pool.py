# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A runspace pool on the first of several servers that answers, and the connection to it.

A pool that was left is deleted on its server, because each counts against a limit there.
"""

import base64
import contextlib
import time
from collections.abc import Callable, Sequence
from functools import partial
from typing import Any, cast
from xml.etree import ElementTree as ET

from ..hosts.clock import Clock
from ..hosts.errors import NO_DNS, NO_LOGON, ConnectionLost, HostError, Unreachable
from ..hosts.winrm.transport import Connection, Endpoint
from ..hosts.winrm.winrm_errors import OPERATION_TIMEOUT, SHELL_GONE, fault_code, may_be_passing_fault
from .cmdlet_errors import (
    USE_HTTPS_REMEDY,
    advises_local_shell,
    from_connection_error,
    is_shell_limit,
    may_have_taken_effect,
)
from .psrp import Conversation, IncompleteMessage
from .runner import Outcome

with contextlib.suppress(ImportError):  # reported by require(), when a connection is made
    from pypsrp.exceptions import WSManFaultError
    from pypsrp.shell import WinRS
    from pypsrp.wsman import OptionSet, SelectorSet


_NAMESPACE = "http://schemas.microsoft.com/powershell"
_RESOURCE = f"{_NAMESPACE}/Microsoft.Exchange"
# Largest response since Windows Server 2012 [V]: the fewer requests, the faster.
_ENVELOPE_BYTES = 512000
# A server counts a finished cmdlet until it is closed: by default a shell may have 1000 of them, and all shells of a
# user 1500 [V: Microsoft's documentation]. Microsoft's client closes each by a signal, which is one more request and
# does not free it on every server [V: public issues of other clients]. Deleting the shell frees all at once. A new one
# after so many cmdlets costs four requests, and six long sessions of one account still fit.
_MAX_CMDLETS_PER_SHELL = 250
# Seconds for which a task waits until another one of the same account closes its shell, and between two attempts. The
# shells that an earlier run has left end after 15 minutes, which is too long to wait.
_FREE_SHELL_SECONDS = 60.0
_RETRY_SECONDS = 3.0


class PoolTransport(Connection):
    """A connection that opens pools instead of shells of cmd.exe."""

    def pool(self, pool_id: str) -> Any:
        """Return the shell of a pool, which is not open yet."""
        return WinRS(self._wsman, resource_uri=_RESOURCE, id=pool_id, input_streams="stdin pr", output_streams="stdout")

    def delete(self, pool_id: str) -> None:
        """Delete a shell, even if the response to its opening got lost."""
        selectors = SelectorSet()
        selectors.add_option("ShellId", pool_id)
        self._wsman.delete(_RESOURCE, selector_set=selectors)

    def enlarge(self) -> None:
        """Request larger responses from now on."""
        self._wsman.update_max_payload_size(_ENVELOPE_BYTES)

    @property
    def room(self) -> int:
        """Number of bytes that fit into a request."""
        return int(self._wsman.max_payload_size)


class PoolConnection:
    """The pool, and the connection to it. ``limit``: seconds for its opening."""

    def __init__(self, endpoints: Sequence[Endpoint], clock: Clock, limit: float, trace: Callable[[str], None]) -> None:
        """Nothing is sent yet."""
        self._endpoints = list(endpoints)
        self._clock = clock
        self._limit = limit
        self._trace = trace
        self._link: PoolTransport | None = None
        self._abandoned_pools: dict[Endpoint, list[str]] = {}
        self._last_request_may_have_run = False
        self._conversation: Conversation | None = None
        self._cmdlet_count = 0
        self.shell: Any = None
        """The shell of the open pool, or None."""

    @property
    def server(self) -> str:
        """The server that runs the cmdlets, as the operator specified it."""
        return self._endpoints[0].address

    @property
    def endpoints(self) -> list[Endpoint]:
        """The servers in the order in which they are tried."""
        return list(self._endpoints)

    def open(self) -> tuple[Conversation, PoolTransport]:
        """Return the pool for the next cmdlet: the open one, or a new one on the first server that answers."""
        if self._cmdlet_count >= _MAX_CMDLETS_PER_SHELL:
            self._abandon_pool()
        if self._conversation is None or self._link is None:
            self._cmdlet_count = 0
            opened = self.when_free(self._open_with_retry)
        else:
            opened = self._conversation, self._link
        self._cmdlet_count += 1
        return opened

    def when_free[T](self, action: Callable[[], T]) -> T:
        """Return what ``action`` returns. If the account has reached a limit, for example by parallel tasks, wait.

        A server refuses before it begins anything.
        """
        started = self._clock.now()
        real_start = time.monotonic()
        while True:
            try:
                return action()
            except Unreachable as error:
                may_wait = (
                    self._clock.now() - started < _FREE_SHELL_SECONDS
                    or time.monotonic() - real_start < self._clock.min_real_seconds
                )
                if not is_shell_limit(error) or not may_wait:
                    raise
                self._trace(f"waiting for a free shell after: {error}")
            self._clock.sleep(_RETRY_SECONDS)

    def _open_with_retry(self) -> tuple[Conversation, PoolTransport]:
        try:
            return self._open_on_any_server()
        except Unreachable as error:
            # ``when_free`` waits for a free shell.
            if not may_be_passing_fault(error) or is_shell_limit(error):
                raise
            # The server may have been busy, for example loading what is loaded at the second attempt.
            self._trace(f"retrying after: {error}")
        return self._open_on_any_server()

    def _open_on_any_server(self) -> tuple[Conversation, PoolTransport]:
        refusals: list[Unreachable] = []
        for _endpoint in list(self._endpoints):
            try:
                return self._open_on_first_server()
            except Unreachable as error:
                self._hang_up()
                # Every server would refuse the same password, until the account is locked.
                if error.why in NO_LOGON:
                    raise
                self._trace(str(error))
                refusals.append(error)
                self._endpoints.append(self._endpoints.pop(0))

        if len(refusals) == 1:
            raise refusals[0]
        reasons = "; ".join(refusal.message for refusal in refusals)
        transient = (
            refusal.details
            for refusal in refusals
            if fault_code(refusal) == OPERATION_TIMEOUT or is_shell_limit(refusal)
        )
        details = next(transient, {})
        if advises_local_shell(refusals[0]):
            details = {**details, "advises_local_shell": True}

        # Waiting may help as long as one of the servers may only be starting, or DNS may come back.
        whys = [refusal.why for refusal in refusals]
        why = next((temporary for temporary in ("", NO_DNS) if temporary in whys), whys[0])
        raise Unreachable(
            f"none of the Exchange servers can be queried: {reasons}", remedy=refusals[0].remedy, why=why, **details
        )

    def _open_on_first_server(self) -> tuple[Conversation, PoolTransport]:
        """Open a pool on the first server. If a connection that was kept fails, try once more as a new client.

        The cookies of the old connection lead to one server behind the front end, which may be down by now.
        """
        old_link = self._link
        try:
            return self._open_pool()
        except Unreachable as error:
            if old_link is None or not old_link.sent or error.why in NO_LOGON:
                raise
            self._trace(f"retrying as a new client after: {error}")
        self._hang_up()
        return self._open_pool()

    def _hang_up(self) -> None:
        if self._link is not None:
            self._link.log_off()
        self._link = self.shell = None

    def _open_pool(self) -> tuple[Conversation, PoolTransport]:
        conversation = Conversation()
        endpoint = self._endpoints[0]
        link = self._connect()

        abandoned = self._abandoned_pools.pop(endpoint, [])
        while abandoned:
            try:
                self.exchange(partial(link.delete, abandoned[0]), may_have_run=False)
            except HostError as error:
                # A fault means that the shell has ended, or is no longer ours. If no server answers, it has no shells.
                if "fault" not in error.details:
                    if self._last_request_may_have_run:
                        self._abandoned_pools[endpoint] = abandoned
                    raise
            abandoned.pop(0)

        self.shell = shell = link.pool(conversation.id)
        content = ET.Element("creationXml", xmlns=_NAMESPACE)
        content.text = base64.b64encode(conversation.opening()).decode()
        options = OptionSet()
        options.add_option("protocolversion", "2.3", {"MustComply": "true"})
        try:
            self.exchange(partial(shell.open, options, content), may_have_run=False)
            self._wait_until_open(conversation)
        except Unreachable:
            # Exchange loads its cmdlets with the first shell after a restart, and a gateway may not wait that long. The
            # shell is opened all the same, and counts until it ends by itself.
            if shell.opened or self._last_request_may_have_run:
                self._abandoned_pools[endpoint] = [conversation.id]
            raise

        link.enlarge()
        self._conversation = conversation
        return conversation, link

    def _wait_until_open(self, conversation: Conversation) -> None:
        started = time.monotonic()
        while not conversation.is_open:
            try:
                self.read(conversation, self.receive(None)[1])
            except ConnectionLost as error:
                raise Unreachable(error.message, remedy=error.remedy) from None
            if conversation.is_broken or time.monotonic() - started > self._limit:
                raise Unreachable(f"{self.server} did not open its remote shell", remedy="try again in a few minutes")

    def _connect(self) -> PoolTransport:
        if self._link is None:
            self._link = PoolTransport(self._endpoints[0], self._clock)
        return self._link

    def exchange[T](self, action: Callable[[], T], *, may_have_run: bool) -> T:
        """Send one request. Raises HostError: ConnectionLost if it ``may_have_run`` and nobody knows whether it has."""
        link = self._connect()
        try:
            return link.send_request(action)
        except Exception as error:
            translated = from_connection_error(
                error, self._endpoints[0], self.server, may_have_run=may_have_run and link.sent
            )
            if fault_code(translated) == SHELL_GONE and link.needs_https_for_cookies:
                translated.remedy = USE_HTTPS_REMEDY
            self._last_request_may_have_run = link.sent and may_have_taken_effect(
                error, self._endpoints[0], self.server
            )
            if translated is not error:
                self._trace(f"{type(error).__name__}: {error}")
            # Ansible would also show the cause next to the sentence that was made of it.
            raise translated from None

    def receive(self, command_id: str | None) -> tuple[str, bytes]:
        """Return state and next output of a pipeline, or of the pool itself; both are empty if there is none yet."""
        try:
            state, _code, streams = self.exchange(
                partial(self.shell.receive, "stdout", command_id=command_id), may_have_run=True
            )
        except HostError as error:
            if fault_code(error) == OPERATION_TIMEOUT:
                return "", b""
            if isinstance(error, Unreachable) and command_id is not None:
                # The cmdlet had begun, and its shell has ended since.
                raise ConnectionLost(error.message, remedy=error.remedy, **error.details) from None
            raise
        return str(state), cast(bytes, streams["stdout"])

    def read(self, conversation: Conversation, data: bytes) -> Outcome:
        """Process output. Raises ConnectionLost if a part of it is missing."""
        try:
            return conversation.read(data)
        except IncompleteMessage as gap:
            raise self.incomplete(str(gap)) from None

    def incomplete(self, what: str) -> ConnectionLost:
        """Return the error for a response that has arrived only in part."""
        return ConnectionLost(f"{self.server} responded, but {what}", remedy="check the current state")

    def leave(self) -> None:
        """Leave the pool, which is deleted when the server answers again. Nothing is sent."""
        self._abandon_pool()
        if self._link is not None:
            self._link.log_off()

    def _abandon_pool(self) -> None:
        if self.shell is not None:
            self._abandoned_pools.setdefault(self._endpoints[0], []).append(self.shell.id)
        self.shell = self._conversation = None

    def close(self) -> None:
        """Delete the pools on their servers, where each counts against a limit, and hang up. Never raises."""
        self._abandon_pool()
        for endpoint, pool_ids in self._abandoned_pools.items():
            # The first failure ends it, instead of a wait for an unreachable server with each pool.
            with contextlib.suppress(Exception):
                is_connected = endpoint == self._endpoints[0]
                link = self._link if self._link and is_connected else PoolTransport(endpoint, self._clock)
                for pool_id in pool_ids:
                    with contextlib.suppress(WSManFaultError):
                        link.send_request(partial(link.delete, pool_id))
                link.log_off()
        self._hang_up()
        self._abandoned_pools = {}
