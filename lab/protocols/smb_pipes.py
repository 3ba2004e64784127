# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Named pipes of IPC$. Each open pipe is an endpoint of remote procedure calls ([MS-CIFS] 2.2.5)."""

import struct
from collections import deque

from .rpc_endpoint import Caller, Endpoint
from .rpc_pipes import interfaces_of
from .smb_commands import Outcome, Transaction, pipe_transaction
from .smb_status import NtError, Status
from .weather import OCCUPIED, UNPIPED
lazy from .smb_connection import Connection
lazy from .smb_logon import LogonSession
lazy from .smb_trees import Tree

#: State of a pipe: message mode, the client's end, and many instances.
PIPE_STATE = 0x05FF


class OpenPipe:
    """An open pipe in message mode: each packet of a response is a message, and a read returns one at most."""

    def __init__(self, tree: Tree, uid: int, name: str, endpoint: Endpoint) -> None:
        self.tid = tree.tid
        self.uid = uid
        self.name = name
        self.endpoint = endpoint
        self._answers: deque[bytes] = deque()
        self._closed = False

    def write(self, data: bytes) -> None:
        """Process data from the client. The response is ready as soon as a call is complete."""
        if self._closed:
            raise NtError(Status.PIPE_DISCONNECTED)
        self._answers.extend(self.endpoint.receive(data))
        if self._answers and self.endpoint.caller.server.weather.blows(UNPIPED):
            self._closed = True
            self.endpoint.close()

    def read(self, count: int) -> tuple[bytes, bool]:
        """Return the next message or a part of it, and whether there is more of it. Raises NtError if there is none."""
        if not self._answers:
            raise NtError(Status.PIPE_DISCONNECTED if self._closed else Status.PIPE_EMPTY)
        message = self._answers.popleft()
        if len(message) <= count:
            return message, False
        self._answers.appendleft(message[count:])
        return message[:count], True

    def close(self, *, gone: bool = False) -> None:
        """Close the pipe with all handles that were opened over it."""
        self.endpoint.close()


def open_pipe(connection: Connection, tree: Tree, session: LogonSession, name: str) -> OpenPipe:
    """Open a pipe by its name. Raises NtError if the host does not have that pipe now."""
    plain = name.replace("/", "\\").strip("\\").lower().removeprefix("pipe\\")
    interfaces = interfaces_of(connection.host, plain)
    if not interfaces:
        raise NtError(Status.OBJECT_NAME_NOT_FOUND)
    if connection.server.weather.blows(OCCUPIED):
        raise NtError(Status.PIPE_NOT_AVAILABLE)
    caller = Caller(connection.server, session.account, session.admin, session.key)
    return OpenPipe(tree, session.uid, plain, Endpoint(caller, plain, interfaces))


def _pipe(connection: Connection, transaction: Transaction) -> OpenPipe:
    if len(transaction.setup) < 4:
        raise NtError(Status.INVALID_SMB)
    opened = connection.opened(struct.unpack_from("<HH", transaction.setup)[1])
    if not isinstance(opened, OpenPipe):
        raise NtError(Status.INVALID_HANDLE)
    return opened


@pipe_transaction(0x26)
def transact(connection: Connection, transaction: Transaction) -> Outcome:
    """Handle TRANS_TRANSACT_NMPIPE: write, then read."""
    pipe = _pipe(connection, transaction)
    pipe.write(transaction.data)
    data, more = pipe.read(transaction.max_data)
    return Outcome(data=data, status=Status.BUFFER_OVERFLOW if more else 0)


@pipe_transaction(0x01)
def set_state(connection: Connection, transaction: Transaction) -> Outcome:
    """Handle TRANS_SET_NMPIPE_STATE. Message mode is the only one."""
    _pipe(connection, transaction)
    return Outcome()


@pipe_transaction(0x21)
def query_state(connection: Connection, transaction: Transaction) -> Outcome:
    """Handle TRANS_QUERY_NMPIPE_STATE."""
    _pipe(connection, transaction)
    return Outcome(struct.pack("<H", PIPE_STATE))


@pipe_transaction(0x54)
def wait_for(connection: Connection, transaction: Transaction) -> Outcome:
    """Handle TRANS_WAIT_NMPIPE. An existing pipe always has a free instance."""
    if not interfaces_of(connection.host, transaction.name.upper().removeprefix("\\PIPE\\").lower()):
        raise NtError(Status.OBJECT_NAME_NOT_FOUND)
    return Outcome()
