# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Serve Exchange's remote shell with a real PowerShell behind the lab's HTTP, logon and SOAP."""

import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, nullcontext
from typing import Any

from ansible_collections.mailops.exchange.lab.powershell.organization import Organization, Server
from ansible_collections.mailops.exchange.lab.powershell.shells import Shells
from ansible_collections.mailops.exchange.lab.protocols import soap
from ansible_collections.mailops.exchange.lab.protocols.soap import Message

from ..estates.exchange_site import Site, served
from .powershell_engine import Engine
from .powershell_session import POOL, Session


class Pool:
    """Provides a session to the lab's shells in the form of a pool."""

    def __init__(self, session: Session) -> None:
        self.session = session
        self.lost: set[str] = set()
        self.ended = session.ended
        self._begun: set[str] = set()

    def take(self, target: str, data: bytes, room: int) -> None:
        """Forward data from a client."""
        if target != POOL and target not in self._begun:
            self._begun.add(target)
            self.session.begin(target)
        self.session.send(target, data)

    def stop(self, target: str, room: int) -> None:
        """End a pipeline."""
        self.session.stop(target)

    def wait(self, condition: Callable[[], bool], seconds: float) -> None:
        """Wait until the session has changed as expected."""
        with self.session.changed:
            self.session.changed.wait_for(lambda: condition() or self.session.gone, seconds)

    def waiting(self, target: str) -> bool:
        """Return whether there is output. Raises an error as WinRM does [V]."""
        queues = self.session.queues
        if self.session.gone and not queues.get(target) and target not in self.ended:
            raise soap.aborted()
        return bool(queues.get(target))

    def send(self, target: str, room: int) -> Iterator[bytes]:
        """Yield the next fragments that fit, at least one."""
        queue, first = self.session.queues.get(target), True
        while queue and (first or len(queue[0]) <= room):
            first = False
            room -= len(queue[0])
            yield queue.popleft()


class NoLock(nullcontext[None]):
    """A lock without effect, because the engine does its own locking."""

    def wait(self, seconds: float) -> None:
        """Sleep for the time of the wait."""
        time.sleep(seconds)


class RealShells(Shells):
    """The shells of one server."""

    def __init__(self, organization: Organization, here: Server, engine: Engine) -> None:
        super().__init__(organization, here, lock=NoLock())  # type: ignore[arg-type]
        self.sessions: list[Session] = []
        self._engine = engine
        self.pool = self._begin  # type: ignore[assignment]
        organization.wait_until = self._wait

    def _begin(self, *given: Any, **options: Any) -> Pool:
        self.sessions.append(self._engine.session())
        return Pool(self.sessions[-1])

    def _wait(self, condition: Callable[[], bool], seconds: float) -> None:
        Pool(self.sessions[-1]).wait(condition, seconds)

    def _delete(self, message: Message, user: str) -> bytes:
        session = self._find(message, user).pool.session  # type: ignore[attr-defined]
        answer = super()._delete(message, user)
        session.end()
        return answer


@contextmanager
def answering(engine: Engine) -> Iterator[tuple[Site, RealShells]]:
    """Yield the endpoint of one server, and its shells."""
    here = Server("ex1")
    organization = Organization().add(here)
    with served(organization) as site:
        shells = site.endpoints["ex1"].shells = RealShells(organization, here, engine)
        try:
            yield site, shells
        finally:
            for session in shells.sessions:
                session.end()
