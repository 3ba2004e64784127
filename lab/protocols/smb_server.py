# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The SMB server of one machine, and the state that its connections share."""

import socket
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager

from ..errors import Win32Error
from ..windows.scratch import is_scratch
from ..windows.systems import TODAY
from .connections import Reset
from .smb3_connection import Smb3Connection
from .smb_connection import Connection
from .weather import Weather
lazy from ..windows.host import Host
lazy from ..world import World
lazy from .ntlm import Accounts

#: Simulated seconds that a connection attempt to a stopped host takes at speed 0.
DOWN_COSTS = 10.0
#: Simulated seconds that a call takes at speed 0: a few round trips, but no process.
CALL_COSTS = 0.05
CHANNEL = "rpc"


def signing_of(host: Host) -> str:
    """Return how a machine signs SMB 1: as its estate says, or as Windows is installed.

    Only domain controllers offer signing, and those of Server 2003 require it [V, KB 887429]. Server 2003 SP2 signs if
    the client demands it [I, KB 916846].
    """
    if host.smb_signing:
        return host.smb_signing
    if host.controller:
        return "required" if host.os == "server2003" else "enabled"
    return "on_demand" if host.os == "server2003" and host.os_service_pack > 1 else "never"


def can_sign(host: Host) -> bool:
    """Return whether a client that demands signing gets it."""
    return host.os in TODAY or signing_of(host) not in ("never", "hangs_up")


class SmbServer:
    """The Server service of a machine: SMB 3 on modern Windows, otherwise SMB 1 with the named pipes of IPC$.

    `signing`: a value of the estate's key `smb_signing`.
    """

    def __init__(self, world: World, host: Host, accounts: Accounts, trouble: Callable[[], None]) -> None:
        self.world = world
        self.host = host
        self.accounts = accounts
        self.trouble = trouble
        self.signing = signing_of(host)
        self.weather = Weather(world, f"{host.name} smb")
        self.connections: list[Connection] = []

    def serve(self, connection: socket.socket) -> None:
        """Serve one connection."""
        self._attempt()
        served = (Smb3Connection if self.host.os in TODAY else Connection)(self, connection)
        self.connections.append(served)
        try:
            served.serve()
        finally:
            self.connections.remove(served)

    @property
    def available(self) -> bool:
        """True if the host is up, shares its files, and the control node's network reaches it."""
        if self.world.mishaps.is_disconnected(self.host.name):
            return False
        return self.host.up and self.host.service_running("LanmanServer")

    def boot(self) -> float | None:
        """Return the host's start time, which changes with each restart, or None if the host does not respond."""
        with self.world.clock.lock:
            self.world.clock.now()
            return self.host.boot_time if self.available else None

    def _attempt(self) -> None:
        """Raise Reset if the host does not respond, after the time that a connection attempt takes."""
        clock = self.world.clock
        with clock.lock:
            clock.now()
            if self.available:
                return
            if not clock.speed:
                clock.sleep(DOWN_COSTS)
        raise Reset

    def change(self, verb: str, path: str, *, also: str = "") -> AbstractContextManager[None]:
        """Record a change of the file at a path. A client's own tools do not count as a change of the host."""
        own = is_scratch(path) and (not also or is_scratch(also))
        return self.call(f"smb {verb} {path}{f' -> {also}' if also else ''}", changes=not own)

    def look(self, verb: str, path: str) -> AbstractContextManager[None]:
        """Record a read of a path, which does not count as a change of the host."""
        return self.call(f"smb {verb} {path}", changes=False)

    @contextmanager
    def call(self, text: str, *, changes: bool) -> Iterator[None]:
        """Record a call in the journal, and apply the faults that strike it. The body of the context is its effect.

        Raises Reset instead of the effect (refuse), or after it (drop). An error of the effect is the call's exit code.
        """
        call = self.world.begin_call(self.host.name, CHANNEL, text, costs=CALL_COSTS, part=True)
        if call.fault == "refuse":
            self.world.end_call(call, None, False)
            raise Reset
        code: int | None = None
        try:
            yield
            code = 0
        except Win32Error as error:
            code = error.code
            if call.fault == "drop":
                raise Reset from error
            raise
        finally:
            self.world.end_call(call, code, changes)
        if call.fault == "drop":
            raise Reset
