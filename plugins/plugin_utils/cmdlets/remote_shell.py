# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Cmdlets over Exchange's remote PowerShell, the endpoint in the IIS of its servers.

The endpoint does not answer while its server is updated, so several servers may be named.
"""

import base64
import time
from collections.abc import Mapping, Sequence
from functools import partial
from typing import Any, ClassVar

from ..hosts.clock import Clock
from ..hosts.errors import Refused, Unreachable, WaitTimeout
from ..hosts.wait import Progress
from ..hosts.winrm.transport import Endpoint
from ..hosts.winrm.winrm_errors import NEEDS_NEW_SHELL, fault_code
from ..wording.durations import format_wait
from .cmdlet_errors import NO_SUCH_CMDLET, NO_SUCH_PARAMETER
from .psrp import Conversation
from .runner import Outcome, Runner
from .runspace_pool import PoolConnection

__all__ = ["Endpoint", "RemoteShell"]

_DONE = "CommandState/Done"


class RemoteShell(Runner):
    """Runs cmdlets on the first of ``endpoints`` that answers."""

    attempts_by_reason: ClassVar[Mapping[str, int]] = {NO_SUCH_PARAMETER: 4, NO_SUCH_CMDLET: 2}
    """The front end may have handed the shell to a server with an older Exchange, and may hand the next one to another.
    It knows the client by a cookie, which is dropped with the connection. An account without the role for a cmdlet gets
    the same error in each shell."""

    def __init__(
        self,
        endpoints: Sequence[Endpoint],
        *,
        clock: Clock | None = None,
        limit: float = 600.0,
        trace: Progress | None = None,
    ) -> None:
        """Nothing is sent yet. Raises Refused if no server is named."""
        if not endpoints:
            raise Refused("no Exchange server is specified for remote PowerShell", remedy="specify at least one")
        super().__init__(clock, limit, trace)
        self._pool = PoolConnection(endpoints, self.clock, limit, self.trace)

    @property
    def server(self) -> str:
        """The server that runs the cmdlets, as the operator specified it."""
        return self._pool.server

    def another(self) -> RemoteShell:
        """Return a runner with a pool of its own, which begins with the server that answers this one."""
        return RemoteShell(self._pool.endpoints, clock=self.clock, limit=self.limit, trace=self._trace)

    def run(self, cmdlet: str, parameters: Mapping[str, Any]) -> Outcome:
        """Run one cmdlet in the open pool, or in a new one."""
        return self._pool.when_free(partial(self._run, cmdlet, parameters))

    def _run(self, cmdlet: str, parameters: Mapping[str, Any]) -> Outcome:
        for attempt in (1, 2):
            conversation, link = self._pool.open()
            command_id, pieces = conversation.begin(cmdlet, parameters, link.room)
            first, *rest = (base64.b64encode(piece).decode() for piece in pieces)
            try:
                answer = self._pool.exchange(
                    partial(self._pool.shell.command, "", [first], command_id=command_id), may_have_run=True
                )
            except Unreachable as error:
                if attempt == 1 and fault_code(error) in NEEDS_NEW_SHELL:
                    self.trace(f"new shell after: {error}")
                    self._pool.leave()
                    continue
                raise

            element = answer.find(".//{*}CommandId")
            if element is not None and element.text:
                command_id = element.text
            for piece in rest:
                data = base64.b64decode(piece)
                self._pool.exchange(
                    partial(self._pool.shell.send, "stdin", data, command_id=command_id), may_have_run=True
                )
            return self._collect(conversation, command_id, cmdlet)
        raise AssertionError("unreachable")

    def _collect(self, conversation: Conversation, command_id: str, cmdlet: str) -> Outcome:
        started = time.monotonic()
        while True:
            state, data = self._pool.receive(command_id)
            outcome = self._pool.read(conversation, data)
            if outcome.ended:
                return outcome
            if state.endswith(_DONE):
                raise self._pool.incomplete("the end of a response is missing")
            if time.monotonic() - started > self.limit:
                raise WaitTimeout(
                    f"{cmdlet} on {self.server} did not finish within {format_wait(self.limit)}",
                    remedy="check the server's load and the current state",
                )

    def leave(self) -> None:
        """Leave the pool, which is deleted when the server answers again. Nothing is sent."""
        self._pool.leave()

    def close(self) -> None:
        """Delete the pools on their servers, where each counts against a limit, and hang up. Never raises."""
        self._pool.close()
