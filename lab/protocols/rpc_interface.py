# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Interfaces of remote procedure calls, their operations, and the context of a call."""

import uuid
from collections.abc import Callable
from contextlib import AbstractContextManager
from dataclasses import dataclass, field

from ..errors import Win32Error
from .rpc_ndr import NdrReader, NdrWriter
lazy from ..windows.host import Host
lazy from ..world import World
lazy from .smb_server import SmbServer

ACCESS_DENIED = 5
INVALID_HANDLE = 6
#: Status codes of faults [V, C706 appendix E].
BAD_OPERATION = 0x1C010002
CONTEXT_MISMATCH = 0x1C00001A
BAD_STUB_DATA = 1783
TOO_BUSY = 0x1C010014
NO_HANDLE = bytes(20)


class RpcFault(Exception):
    """A fault with which a call ends."""

    def __init__(self, status: int) -> None:
        super().__init__(f"fault 0x{status:08x}")
        self.status = status


@dataclass
class Caller:
    """The client of a call: its account, whether that administers the host, and the session key of its logon."""

    server: SmbServer
    account: str
    admin: bool
    key: bytes


class Handle:
    """An object behind a context handle. `closed` is called once."""

    def closed(self) -> None:
        """Release the object after its client has closed the handle or disconnected."""


@dataclass
class RpcCall:
    """One call: parameters to read, the response to write, and the handles of the connection."""

    caller: Caller
    read: NdrReader
    write: NdrWriter
    handles: dict[bytes, Handle]

    @property
    def host(self) -> Host:
        """The host that is called."""
        return self.caller.server.host

    @property
    def world(self) -> World:
        """The estate."""
        return self.caller.server.world

    def journal(self, text: str, *, changes: bool) -> AbstractContextManager[None]:
        """Return a context in which the call is recorded in the journal."""
        return self.caller.server.call(text, changes=changes)

    def check_admin(self) -> None:
        """Raise Win32Error 5 unless the caller is an administrator."""
        if not self.caller.admin:
            raise Win32Error(ACCESS_DENIED, self.caller.account)

    def open(self, handle: Handle) -> bytes:
        """Register an open object, and return its context handle."""
        number = bytes(4) + uuid.uuid4().bytes
        self.handles[number] = handle
        return number

    def handle[T](self, kind: type[T]) -> T:
        """Read a context handle, and return its object. Raises RpcFault if the handle is unknown or closed."""
        found = self.handles.get(self.read.raw(20))
        if not isinstance(found, kind):
            raise RpcFault(CONTEXT_MISMATCH)
        return found

    def close(self) -> None:
        """Read a context handle and close it."""
        number = self.read.raw(20)
        found = self.handles.pop(number, None)
        if found is None:
            raise RpcFault(CONTEXT_MISMATCH)
        found.closed()
        self.write.raw(NO_HANDLE)


Run = Callable[[RpcCall], int]
Refuse = Callable[[NdrWriter], None]


def nothing(write: NdrWriter) -> None:
    """Write nothing, for a response whose only parameter is the error code."""


def no_handle(write: NdrWriter) -> None:
    """Write the handle of a failed open."""
    write.raw(NO_HANDLE)


@dataclass
class Operation:
    """An operation of an interface."""

    run: Run
    """Function that writes the response and returns the error code at its end."""
    refused: Refuse
    """Function that writes the parameters before the error code if `run` has raised an error."""
    systems: frozenset[str]
    """Windows versions that have the operation; empty for all."""


@dataclass
class Interface:
    """An interface, identified by its UUID and version."""

    name: str
    uuid: uuid.UUID
    major: int
    minor: int
    operations: dict[int, Operation] = field(default_factory=dict)

    def operation(
        self, number: int, *, refused: Refuse = nothing, systems: tuple[str, ...] = ()
    ) -> Callable[[Run], Run]:
        """Register the function that handles an operation."""

        def register(function: Run) -> Run:
            self.operations[number] = Operation(function, refused, frozenset(systems))
            return function

        return register


def interface(name: str, number: str, version: str) -> Interface:
    """Return an interface that has no operations yet."""
    major, _unused, minor = version.partition(".")
    return Interface(name, uuid.UUID(number), int(major), int(minor or 0))
