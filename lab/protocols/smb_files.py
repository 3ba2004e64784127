# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Open files and directories: opening or creating, reading, writing, and the work at their close."""

import contextlib
from collections.abc import Callable
from typing import Protocol, cast

from ..errors import Win32Error
from ..windows import content, rights
from ..windows.files import FILE_NOT_FOUND, PATH_NOT_FOUND, Entry, Files
from ..windows.scratch import is_of_runs
from .smb_status import NtError, Status
lazy from .smb_connection import Connection
lazy from .smb_trees import Tree

SUPERSEDE = 0
OPEN = 1
CREATE = 2
OPEN_IF = 3
OVERWRITE = 4
OVERWRITE_IF = 5
_MAY_CREATE = (SUPERSEDE, CREATE, OPEN_IF, OVERWRITE_IF)
_REPLACES = (SUPERSEDE, OVERWRITE, OVERWRITE_IF)
#: CreateAction of the response.
SUPERSEDED = 0
OPENED = 1
CREATED = 2
OVERWRITTEN = 3
DIRECTORY_FILE = 0x01
NON_DIRECTORY_FILE = 0x40
DELETE_ON_CLOSE = 0x1000
OPEN_REPARSE_POINT = 0x200000
READ_DATA = 0x1
WRITE_DATA = 0x2
APPEND_DATA = 0x4
DELETE = 0x10000
GENERIC_READ = 0x80000000
GENERIC_WRITE = 0x40000000
GENERIC_ALL = 0x10000000
MAXIMUM_ALLOWED = 0x02000000
#: Access rights to owner and access list.
SECURITY = rights.READ_CONTROL | rights.WRITE_DAC | rights.WRITE_OWNER
#: Bytes after which a long upload is recorded in the journal again. Its first write is always recorded.
WRITE_CALL = 16 * 2**20
#: Bytes by which a file grows before the free space of its volume is checked again.
_ROOM_STEP = 2**20


class Opened(Protocol):
    """An open file, directory or named pipe."""

    tid: int
    uid: int

    def close(self, *, gone: bool = False) -> None:
        """Close it. `gone`: the client has disconnected, so no call is recorded in the journal."""


class OpenFile:
    """An open file or directory. Written data is in the model's file at once, and recorded in the journal."""

    def __init__(
        self, connection: Connection, tree: Tree, uid: int, path: str, access: int, *, itself: bool = False
    ) -> None:
        """Open the file. `itself`: open a link instead of the folder that it points to."""
        self.itself = itself
        self.tid = tree.tid
        self.uid = uid
        self.tree = tree
        self.path = path
        self.access = access
        self.delete_on_close = False
        self._connection = connection
        self._read = False
        self._told = 0
        self._written = 0
        self._buffer: bytearray | None = None
        self._room = 0

    @property
    def files(self) -> Files:
        """Files of the share."""
        return self.tree.disk()

    @property
    def entry(self) -> Entry:
        """The file in the model. Raises Win32Error if it has been deleted."""
        return self.files.entry(self.path, itself=self.itself)

    def read(self, offset: int, count: int) -> bytes:
        """Read a part of the file."""
        if not self.access & (READ_DATA | GENERIC_READ | GENERIC_ALL | MAXIMUM_ALLOWED):
            raise NtError(Status.ACCESS_DENIED)
        entry = self.entry
        if entry.is_dir:
            raise NtError(Status.INVALID_PARAMETER)
        if not self._read:
            self._read = True
            with self._connection.server.look("read", self.path):
                pass
            if is_of_runs(self.path) and not self.tree.base.startswith("\\"):
                self._connection.world.emit("read_file", host=self._connection.host, path=self.path)
        return content.part(entry, offset, count)

    def write(self, offset: int, data: bytes) -> None:
        """Write a part of the file, which grows if necessary."""
        if not self.access & (WRITE_DATA | APPEND_DATA | GENERIC_WRITE | GENERIC_ALL):
            raise NtError(Status.ACCESS_DENIED)
        if self._written >= self._told:
            self._told = self._written + WRITE_CALL
            with self._connection.server.change("write", self.path):
                self._put(offset, data)
        else:
            self._put(offset, data)
        self._written += len(data)

    def resize(self, size: int) -> None:
        """Truncate the file, or extend it with zeros."""
        buffer = self._open_buffer()
        if size > len(buffer):
            self._grow(size)
        del buffer[size:]
        self._touch()

    def _put(self, offset: int, data: bytes) -> None:
        buffer = self._open_buffer()
        if offset + len(data) > len(buffer):
            self._grow(offset + len(data))
        buffer[offset : offset + len(data)] = data
        self._touch()

    def _grow(self, size: int) -> None:
        assert self._buffer is not None
        if size > self._room:
            free = self.files.free_bytes(self.path)
            if size - len(self._buffer) > free:
                raise NtError(Status.DISK_FULL)
            self._room = len(self._buffer) + min(free, _ROOM_STEP)
        self._buffer.extend(bytes(max(0, size - len(self._buffer))))

    def _open_buffer(self) -> bytearray:
        entry = self.entry
        if self._buffer is None or id(entry.content) != id(self._buffer):
            self._buffer = bytearray(content.part(entry, 0, entry.size))
            self._room = 0
            entry.tag = {}
            # The model's file grows in place, because a copy for each write would take longer and longer.
            entry.content = cast(bytes, self._buffer)
        return self._buffer

    def _touch(self) -> None:
        entry = self.entry
        entry.modified = self._connection.world.clock.time
        if self._told == self._written + WRITE_CALL or not self._written:
            self._connection.world.changed()

    def close(self, *, gone: bool = False) -> None:
        """Recognise the kind of a file that was written, and delete the file if that was requested."""
        found = self.files.find(self.path)
        if found is None:
            return
        if self._buffer is not None and id(found.content) == id(self._buffer):
            found.content = bytes(self._buffer)
            content.recognise(self._connection.world, found)
            self._connection.world.changed()
        self._buffer = None
        if not self.delete_on_close:
            return
        if gone:
            with contextlib.suppress(Win32Error):
                delete(self.files, self.path)
            return
        with self._connection.server.change("delete", self.path):
            delete(self.files, self.path)


def delete(files: Files, path: str) -> None:
    """Delete a file or an empty directory."""
    if files.entry(path).is_dir:
        files.remove_dir(path)
    else:
        files.delete(path)


def open_file(
    connection: Connection,
    tree: Tree,
    uid: int,
    name: str,
    access: int,
    disposition: int,
    options: int,
    made: Callable[[Files, str], None] = lambda files, path: None,
) -> tuple[OpenFile, int]:
    """Open or create a file or directory. Return it and the action taken (CreateAction).

    `made`: called with a new file before any other client can see it.
    """
    path = tree.path(name)
    files = tree.disk()
    itself = bool(options & OPEN_REPARSE_POINT)
    found = _look(connection, files, path, itself=itself)
    if found is not None and disposition == CREATE:
        raise NtError(Status.OBJECT_NAME_COLLISION)

    if found is None and disposition not in _MAY_CREATE:
        with connection.server.look("query", path):
            raise Win32Error(FILE_NOT_FOUND, path)
    if found is not None and found.is_dir and options & NON_DIRECTORY_FILE:
        raise NtError(Status.FILE_IS_A_DIRECTORY)
    if found is not None and not found.is_dir and options & DIRECTORY_FILE:
        raise NtError(Status.NOT_A_DIRECTORY)

    if found is not None and access & SECURITY:
        _demand(files, path, access & SECURITY, itself=itself)
    writes = access & (WRITE_DATA | APPEND_DATA | DELETE | GENERIC_WRITE | GENERIC_ALL)
    if writes or found is None or disposition in _REPLACES or options & DELETE_ON_CLOSE:
        tree.check_writable()

    action = OPENED
    if found is None:
        _make(connection, files, path, made, directory=bool(options & DIRECTORY_FILE))
        action = CREATED
    elif disposition in _REPLACES:
        if found.is_dir:
            raise NtError(Status.OBJECT_NAME_COLLISION)
        with connection.server.change("create", path):
            files.write(path, b"")
        action = SUPERSEDED if disposition == SUPERSEDE else OVERWRITTEN

    opened = OpenFile(connection, tree, uid, path, access, itself=itself)
    opened.delete_on_close = bool(options & DELETE_ON_CLOSE)
    return opened, action


def _demand(files: Files, path: str, wanted: int, *, itself: bool) -> None:
    """Raise NtError if the access list denies access to owner or list, even to an administrator.

    An administrator may always change the owner. [V, MS-DTYP 2.5.3.2: the privilege to take ownership]
    """
    if not files.has_rights(path):
        return
    lineage = files.lineage(path, itself=itself)
    granted = rights.granted(lineage, files.system, rights.ADMINISTRATION) | rights.WRITE_OWNER
    if granted & wanted != wanted:
        raise NtError(Status.ACCESS_DENIED)


def _look(connection: Connection, files: Files, path: str, *, itself: bool) -> Entry | None:
    """Return the file at a path, or None if only its last part is missing.

    Raises Win32Error 3 if its directory is missing.
    """
    found = files.find(path, itself=itself)
    if found is None:
        parent = files.find(path.rpartition("\\")[0] + "\\")
        if parent is None or not parent.is_dir:
            with connection.server.look("query", path):
                raise Win32Error(PATH_NOT_FOUND, path)
    return found


def _make(
    connection: Connection, files: Files, path: str, made: Callable[[Files, str], None], *, directory: bool
) -> None:
    with connection.server.change("mkdir" if directory else "create", path):
        if directory:
            files.make_dir(path)
        else:
            files.write(path, b"")
        made(files, path)


def keep(connection: Connection, opened: Opened) -> int:
    """Register an open file, and return its number."""
    fid = connection.next_fid()
    connection.files[fid] = opened
    return fid
