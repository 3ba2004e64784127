# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
r"""Reads and changes files of a host by SMB 1. The path ``C:\mailops\x`` is ``\mailops\x`` on the share ``C$``."""

import re
import struct
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass

from ....hosts.errors import HostError, Refused, Unreadable
from ....hosts.held_files import repeat_while_held
from .smb import Broken, Reply, Wire
from .smb_errors import (
    ACCESS_DENIED,
    DELETE_PENDING,
    END_OF_FILE,
    EXISTS,
    IS_DIRECTORY,
    NO_MORE_FILES,
    NOT_EMPTY,
    NOT_FOUND,
    NOT_SUPPORTED,
    SHARING_VIOLATION,
    SmbFailed,
    smb_failed,
)

_MAKE_DIR = 0x00
_REMOVE_DIR = 0x01
_CLOSE = 0x04
_FLUSH = 0x05
_DELETE = 0x06
_RENAME = 0x07
_READ = 0x2E
_WRITE = 0x2F
_TRANSACTION = 0x25
_TRANS2 = 0x32
_CREATE = 0xA2
_NT_TRANSACT = 0xA0
_CREATE_WITH_RIGHTS = 1
_SET_SECURITY = 3
_QUERY_SECURITY = 6
_FIND_FIRST = 1
_FIND_NEXT = 2
_QUERY_FS = 3
_QUERY_PATH = 5
_BUFFER_OVERFLOW = 0x80000005
_SECONDS_1601_TO_1970 = 11644473600

READ = 0x00120089
WRITE = 0x00120116
"""FILE_GENERIC_READ; FILE_GENERIC_WRITE ([MS-SMB])."""
OPEN = 1
CREATE = 2
OPEN_IF = 3
OVERWRITE_IF = 5
SHARE_ALL = 7
# Rights and options for opening a file to read or set its owner and access list. Links are not followed [V, MS-CIFS
# 2.2.4.64].
_READ_CONTROL = 0x20000
_WRITE_DAC = 0x40000
_WRITE_OWNER = 0x80000
_READ_ATTRIBUTES = 0x80
_DIRECTORY_FILE = 0x1
_OPEN_REPARSE_POINT = 0x200000
_OWNER_AND_DACL = 0x5
"""Owner and access list as parts of a descriptor [V, MS-DTYP 2.4.7]."""
_PERSISTENT_ACLS = 0x8
"""Drive attribute FILE_PERSISTENT_ACLS [V, MS-FSCC 2.5.1], which FAT does not have."""
_REPARSE_POINT = 0x400
"""FILE_ATTRIBUTE_REPARSE_POINT [V, MS-FSCC 2.6]."""
# Limits of a response.
_MAX_DATA_BYTES = 0x10000
_MAX_PARAMETER_BYTES = 128
_MAX_FILE_BYTES = 64 << 20
"""Maximum size of a file that is read as a whole."""
_MAX_ENTRIES = 1_000_000
"""Maximum number of entries of a folder that is listed."""
_FIND_ROWS = 256
_FIND_LEVEL = 0x104
"""SMB_FIND_FILE_BOTH_DIRECTORY_INFO."""
_FIND_FLAGS = 0x6
"""Close the search at its end, and return resume keys. With flag 8, "continue from the last", Windows 2000 and its
relatives can miss names [V, Samba's source3/libsmb/clilist.c, and its bug 2271]."""


@dataclass(frozen=True)
class DirEntry:
    """A file or folder. ``modified``: epoch seconds by the host's clock."""

    name: str
    size: int
    is_dir: bool
    modified: float
    is_link: bool = False


@dataclass(frozen=True)
class _Row:
    """An entry of a listing, and what the host needs to continue after it.

    A FAT drive needs the key [V, Samba's clilist.c, and its bug 2729]. The name's own bytes are kept, because a host
    does not find a name whose invalid characters were replaced [V, Samba's bug 2698].
    """

    entry: DirEntry
    raw_name: bytes
    resume_key: int


@dataclass(frozen=True)
class Handle:
    """An open file, folder or pipe. ``size``: bytes when it was opened."""

    tree: int
    number: int
    size: int
    is_link: bool = False


def split_share_path(path: str) -> tuple[str, str]:
    r"""Return the share and the path on it: ``C:\x\y`` -> ``C$``, ``\x\y``. Raises Refused for anything else."""
    text = path.replace("/", "\\")
    match = re.match(r"([A-Za-z]):(\\.*)?\Z", text, re.DOTALL)
    if not match or re.search(r'[\x00-\x1f"*?<>|]', text[2:]) or "\\..\\" in text + "\\":
        raise Refused(f"{path!r} is not a full path on a drive of the host")
    return f"{match[1].upper()}$", (match[2] or "\\").rstrip("\\") or "\\"


def _encode_name(path: str) -> bytes:
    return (path + "\0").encode("utf-16-le")


def _epoch_seconds(value: int) -> float:
    return value / 1e7 - _SECONDS_1601_TO_1970 if value > 0 else 0.0


def _is_held(error: HostError) -> bool:
    return isinstance(error, SmbFailed) and error.status in (SHARING_VIOLATION, DELETE_PENDING)


class Files:
    """File operations over one connection. They raise SmbFailed, and Broken after a lost connection."""

    def __init__(self, wire: Wire) -> None:
        """Store ``wire``, a connection after its logon."""
        self.wire = wire
        # Pauses while another program holds a file.
        self.sleep: Callable[[float], None] = time.sleep

    # ---- open files ------------------------------------------------------------------------------------

    def open(
        self, path: str, access: int = READ, disposition: int = OPEN, sharing: int = SHARE_ALL, options: int = 0
    ) -> Handle:
        """Open a file, or a folder with options=1."""
        share, path_on_share = split_share_path(path)
        return self.open_on(
            self.wire.tree(share), path_on_share, access, disposition, sharing, options, f"opening {path}"
        )

    def open_on(
        self, tree: int, name: str, access: int, disposition: int, sharing: int, options: int, what: str
    ) -> Handle:
        """Open a file, folder or pipe by its name on a share."""
        words = struct.pack(
            "<BBHBHIIIQIIIIIB",
            0xFF,  # AndXCommand: none
            0,  # AndXReserved
            0,  # AndXOffset
            0,  # Reserved
            len(name.encode("utf-16-le")),  # NameLength
            0,  # Flags
            0,  # RootDirectoryFID
            access,
            0,  # AllocationSize
            0x10 if options & _DIRECTORY_FILE else 0x80,  # ExtFileAttributes: directory or normal
            sharing,
            disposition,
            options,
            2,  # ImpersonationLevel
            3,  # SecurityFlags
        )
        # The name ends with a NUL [V, MS-CIFS 2.2.4.64.1].
        reply = self._checked_request(_CREATE, words, b"\0" + _encode_name(name), tree, what)

        number = struct.unpack_from("<H", reply.words, 5)[0]
        size = struct.unpack_from("<q", reply.words, 55)[0]
        is_link = bool(struct.unpack_from("<I", reply.words, 43)[0] & _REPARSE_POINT)
        return Handle(tree, number, size, is_link)

    def close(self, handle: Handle) -> None:
        """Close a handle. A refusal or a lost connection is ignored."""
        with suppress(SmbFailed, Broken):
            self._checked_request(
                _CLOSE, struct.pack("<HI", handle.number, 0xFFFFFFFF), b"", handle.tree, "closing a file"
            )

    @contextmanager
    def open_file(
        self, path: str, access: int = READ, disposition: int = OPEN, sharing: int = SHARE_ALL
    ) -> Iterator[Handle]:
        """Open a file, and close it after the block."""
        handle = self.open(path, access, disposition, sharing, 0x40)
        try:
            yield handle
        finally:
            self.close(handle)

    def read(self, handle: Handle, offset: int, size: int, *, message: bool = False) -> bytes:
        """Return up to ``size`` bytes, fewer at the end of the file. ``message``: wait for a message of a pipe."""
        size = min(size, self.wire.read_size)
        # In this field a pipe has the timeout, and a file the upper half of the size [V, MS-SMB 2.2.4.2.1].
        timeout = 0xFFFFFFFF if message else 0
        # Windows ignores that timeout, and waits for the minimum [V, MS-CIFS 3.3.5.36 and its note 300]. So the minimum
        # repeats the maximum, as in Samba's and impacket's clients.
        words = struct.pack(
            "<BBHHIHHIHI",
            0xFF,  # AndXCommand: none
            0,  # AndXReserved
            0,  # AndXOffset
            handle.number,  # FID
            offset & 0xFFFFFFFF,
            size,  # MaxCountOfBytesToReturn
            size,  # MinCountOfBytesToReturn
            timeout,
            0,  # Remaining
            offset >> 32,
        )

        reply = self.wire.request(_READ, words, b"", handle.tree)
        if reply.status == END_OF_FILE:
            return b""
        if reply.status not in (0, _BUFFER_OVERFLOW):
            raise smb_failed(self.wire.host, "reading a file", reply.status)
        length, start = struct.unpack_from("<HH", reply.words, 10)
        return reply.raw[start : start + length]

    def write(self, handle: Handle, offset: int, data: bytes, *, message: bool = False) -> None:
        """Write all bytes. ``message``: write them as one message to a pipe."""
        part_size = self.wire.write_size
        for start in range(0, len(data), part_size) if data else ():
            part = data[start : start + part_size]
            position = 0 if message else offset + start
            words = struct.pack(
                "<BBHHIIHHHHHI",
                0xFF,  # AndXCommand: none
                0,  # AndXReserved
                0,  # AndXOffset
                handle.number,  # FID
                position & 0xFFFFFFFF,
                0xFFFFFFFF,  # Timeout
                8 if message else 0,  # WriteMode: start of a message
                len(part),  # Remaining
                0,  # DataLengthHigh
                len(part),  # DataLength
                64,  # DataOffset
                position >> 32,
            )
            reply = self._checked_request(_WRITE, words, b"\0" + part, handle.tree, "writing a file")
            if struct.unpack_from("<H", reply.words, 4)[0] != len(part):
                raise SmbFailed(f"{self.wire.host} accepted only part of the data", 0xC000007F)

    def transact(self, pipe: Handle, data: bytes) -> bytes | None:
        """Write a message to a pipe and return the first part of the response, or None if the message is too long."""
        data_offset = 84
        if len(data) + data_offset + 64 > self.wire.buffer:
            return None

        words = struct.pack(
            "<HHHHBBHIHHHHHBBHH",
            0,  # TotalParameterCount
            len(data),  # TotalDataCount
            0,  # MaxParameterCount
            min(self.wire.buffer, 0xE000) - 256,  # MaxDataCount
            0,  # MaxSetupCount
            0,  # Reserved1
            0,  # Flags
            0,  # Timeout
            0,  # Reserved2
            0,  # ParameterCount
            data_offset,  # ParameterOffset
            len(data),  # DataCount
            data_offset,  # DataOffset
            2,  # SetupCount
            0,  # Reserved3
            0x26,  # TRANS_TRANSACT_NMPIPE
            pipe.number,  # FID
        )
        name = "\\PIPE\\\0".encode("utf-16-le")
        message = self.wire.send(_TRANSACTION, words, b"\0" + name + b"\0\0" + data, pipe.tree)
        return self._receive_transaction(_TRANSACTION, message, "calling through a pipe")[1]

    def flush(self, handle: Handle) -> None:
        """Let the host write all data to its disk."""
        self._checked_request(_FLUSH, struct.pack("<H", handle.number), b"", handle.tree, "flushing a file")

    # ---- whole files -----------------------------------------------------------------------------------

    def read_bytes(self, path: str) -> bytes | None:
        """Return the content of a file, or None if it does not exist."""
        try:
            with self.open_file(path) as handle:
                content = bytearray()
                while part := self.read(handle, len(content), self.wire.read_size):
                    content += part
                    if len(content) > _MAX_FILE_BYTES:
                        raise Unreadable(f"{path} on {self.wire.host} is larger than {_MAX_FILE_BYTES >> 20} MB")
                return bytes(content)
        except SmbFailed as error:
            if error.status in NOT_FOUND:
                return None
            raise

    def write_bytes(self, path: str, data: bytes) -> None:
        """Write a file with exactly these bytes, and wait until they are on the disk."""

        def write() -> None:
            with self.open_file(path, WRITE, OVERWRITE_IF, sharing=1) as handle:
                self.write(handle, 0, data)
                self.flush(handle)

        repeat_while_held(write, _is_held, self.sleep)

    def is_in_use(self, path: str) -> bool | None:
        """Return whether a program has the file open, as a command has its output, or None if it does not exist."""
        try:
            with self.open_file(path, READ, OPEN, sharing=0):
                return False
        except SmbFailed as error:
            if error.status in NOT_FOUND:
                return None
            if error.status == SHARING_VIOLATION:
                return True
            raise

    # ---- names -----------------------------------------------------------------------------------------

    def entry(self, path: str) -> DirEntry | None:
        """Return the directory entry of a file or folder, or None if it does not exist."""
        share, path_on_share = split_share_path(path)
        tree = self.wire.tree(share)
        parameters = struct.pack("<HI", 0x101, 0) + _encode_name(path_on_share)
        try:
            basic = self._trans2(_QUERY_PATH, parameters, tree, f"checking {path}")[1]
            standard = self._trans2(
                _QUERY_PATH, struct.pack("<HI", 0x102, 0) + parameters[6:], tree, f"checking {path}"
            )[1]
        except SmbFailed as error:
            if error.status in NOT_FOUND:
                return None
            raise
        return DirEntry(
            path_on_share.rpartition("\\")[2],
            struct.unpack_from("<q", standard, 8)[0],
            bool(standard[21]),
            _epoch_seconds(struct.unpack_from("<q", basic, 16)[0]),
        )

    def list(self, folder: str) -> list[DirEntry] | None:
        """Return the entries of a folder, or None if it does not exist. Raises Unreadable if the listing has no end."""
        share, path_on_share = split_share_path(folder)
        tree = self.wire.tree(share)
        parameters = struct.pack("<HHHHI", 0x16, _FIND_ROWS, _FIND_FLAGS, _FIND_LEVEL, 0)
        parameters += _encode_name(path_on_share.rstrip("\\") + "\\*")
        try:
            answer, data = self._trans2(_FIND_FIRST, parameters, tree, f"listing {folder}")
        except SmbFailed as error:
            if error.status in NOT_FOUND:
                return None
            if error.status == NO_MORE_FILES:
                return []
            raise

        search_id, count, has_ended = struct.unpack_from("<HHH", answer)
        rows = _parse_rows(data, count)
        entries = {row.raw_name: row.entry for row in rows}
        while rows and not has_ended:
            rows, has_ended = self._list_after(rows[-1], search_id, tree, folder)
            new_entries = {row.raw_name: row.entry for row in rows if row.raw_name not in entries}
            entries |= new_entries
            repeats_itself = bool(rows) and not new_entries
            if not has_ended and (repeats_itself or len(entries) > _MAX_ENTRIES):
                # A part of a folder must not pass for all of it.
                raise Unreadable(
                    f"the listing of {folder} on {self.wire.host} does not end after {len(entries)} names",
                    remedy="check that folder on the host, with dir and chkdsk",
                )
        return [entry for entry in entries.values() if entry.name not in (".", "..")]

    def _list_after(self, last: _Row, search_id: int, tree: int, folder: str) -> tuple[Sequence[_Row], bool]:
        """Return the next rows of a listing, and whether it has ended."""
        parameters = struct.pack("<HHHIH", search_id, _FIND_ROWS, _FIND_LEVEL, last.resume_key, _FIND_FLAGS)
        try:
            answer, data = self._trans2(_FIND_NEXT, parameters + last.raw_name + b"\0\0", tree, f"listing {folder}")
        except SmbFailed as error:
            if error.status == NO_MORE_FILES:
                return [], True
            raise
        count, has_ended = struct.unpack_from("<HH", answer)
        return _parse_rows(data, count), bool(has_ended)

    def delete(self, path: str) -> bool:
        """Delete a file, and return False if it does not exist."""
        return self._change_path(_DELETE, struct.pack("<H", 0x06), path, f"deleting {path}")

    def make_dir(self, path: str) -> bool:
        """Make one folder, and return False if it already exists."""
        try:
            self._change_path(_MAKE_DIR, b"", path, f"creating the folder {path}", may_be_missing=False)
        except SmbFailed as error:
            if error.status == EXISTS:
                return False
            if error.status in (ACCESS_DENIED, IS_DIRECTORY) and (existing := self.entry(path)) and existing.is_dir:
                return False
            raise
        return True

    def remove_dir(self, path: str) -> bool:
        """Remove a folder, and return False if it does not exist or is not empty."""
        try:
            return self._change_path(_REMOVE_DIR, b"", path, f"removing the folder {path}")
        except SmbFailed as error:
            if error.status == NOT_EMPTY:
                return False
            raise

    def rename(self, path: str, to: str) -> bool:
        """Rename a file on its drive, and return False if it does not exist. Raises SmbFailed (EXISTS: taken name)."""
        share, old = split_share_path(path)
        target_share, new = split_share_path(to)
        if share != target_share:
            raise Refused(f"{path} cannot be renamed to {to}: another drive")
        data = b"\x04" + _encode_name(old) + b"\x04\0" + _encode_name(new)
        return self._change(_RENAME, struct.pack("<H", 0x16), data, share, f"renaming {path} to {to}")

    def free_space(self, drive: str) -> int | None:
        """Return the bytes that are free for this account, or None if the drive does not exist."""
        try:
            tree = self.wire.tree(split_share_path(drive[:2] + "\\")[0])
        except SmbFailed:
            return None
        data = self._trans2(_QUERY_FS, struct.pack("<H", 0x103), tree, f"querying free space on {drive}")[1]
        _total_units, free_units, sectors_per_unit, sector_size = struct.unpack_from("<QQII", data)
        return int(free_units * sectors_per_unit * sector_size)

    # ---- owners and rights -----------------------------------------------------------------------------

    def descriptor(self, path: str) -> tuple[bytes, bool] | None:
        """Return the descriptor of a file or folder, and whether it is a link, or None if it does not exist."""
        try:
            handle = self.open(path, _READ_CONTROL | _READ_ATTRIBUTES, OPEN, SHARE_ALL, _OPEN_REPARSE_POINT)
        except SmbFailed as error:
            if error.status in NOT_FOUND:
                return None
            raise
        try:
            return self._query_descriptor(handle, path), handle.is_link
        finally:
            self.close(handle)

    def make_dir_with_rights(self, path: str, descriptor: bytes) -> bytes | None:
        """Make a folder with this owner and access list. Return its actual descriptor, or None if it already exists.

        NT_TRANSACT_CREATE [V, MS-CIFS 2.2.7.1] sets the rights from the first moment. The name must begin at an even
        offset.
        """
        share, path_on_share = split_share_path(path)
        tree = self.wire.tree(share)
        name = path_on_share.encode("utf-16-le")
        access = _READ_CONTROL | _READ_ATTRIBUTES
        parameters = struct.pack(
            "<IIIQIIIIIIIIB",
            0,
            0,
            access,
            0,
            0x10,
            SHARE_ALL,
            CREATE,
            _DIRECTORY_FILE,
            len(descriptor),
            0,
            len(name),
            2,
            3,
        )
        what = f"creating the folder {path}"
        parameters += b"\0" + name + b"\0\0"
        try:
            response = self._nt_transact(_CREATE_WITH_RIGHTS, parameters, descriptor, tree, what)[0]
        except SmbFailed as error:
            if error.status == EXISTS:
                return None
            if error.status not in NOT_SUPPORTED:
                raise
            # The host cannot set the rights with that call. The caller sets them afterwards.
            created = self.descriptor(path) if self.make_dir(path) else None
            return None if created is None else created[0]

        handle = Handle(tree, struct.unpack_from("<H", response, 2)[0], 0)
        try:
            return self._query_descriptor(handle, path)
        finally:
            self.close(handle)

    def protect(self, path: str, descriptor: bytes, *, folder: bool = True) -> bytes:
        """Set owner and access list of a file or folder, and return its new descriptor. Raises SmbFailed."""
        access = _WRITE_OWNER | _WRITE_DAC | _READ_CONTROL | _READ_ATTRIBUTES
        handle = self.open(path, access, OPEN, SHARE_ALL, (_DIRECTORY_FILE if folder else 0) | _OPEN_REPARSE_POINT)
        try:
            parameters = struct.pack("<HHI", handle.number, 0, _OWNER_AND_DACL)
            self._nt_transact(_SET_SECURITY, parameters, descriptor, handle.tree, f"protecting {path}")
            return self._query_descriptor(handle, path)
        finally:
            self.close(handle)

    def _query_descriptor(self, handle: Handle, path: str) -> bytes:
        parameters = struct.pack("<HHI", handle.number, 0, _OWNER_AND_DACL)
        return self._nt_transact(_QUERY_SECURITY, parameters, b"", handle.tree, f"querying the owner of {path}")[1]

    def has_access_lists(self, path: str) -> bool:
        """Return whether the drive supports owners and access lists."""
        tree = self.wire.tree(split_share_path(path)[0])
        data = self._trans2(_QUERY_FS, struct.pack("<H", 0x105), tree, f"querying the file system of {path[:2]}")[1]
        return bool(struct.unpack_from("<I", data)[0] & _PERSISTENT_ACLS)

    # ---- requests --------------------------------------------------------------------------------------

    def _checked_request(self, command: int, words: bytes, data: bytes, tree: int, what: str) -> Reply:
        reply = self.wire.request(command, words, data, tree)
        if reply.status:
            raise smb_failed(self.wire.host, what, reply.status)
        return reply

    def _change_path(self, command: int, words: bytes, path: str, what: str, *, may_be_missing: bool = True) -> bool:
        share, path_on_share = split_share_path(path)
        data = b"\x04" + _encode_name(path_on_share)
        return self._change(command, words, data, share, what, may_be_missing=may_be_missing)

    def _change(
        self, command: int, words: bytes, data: bytes, share: str, what: str, *, may_be_missing: bool = True
    ) -> bool:
        """Make, rename or delete a name. Return False if it ``may_be_missing``, and does not exist."""
        tree = self.wire.tree(share)
        try:
            repeat_while_held(lambda: self._checked_request(command, words, data, tree, what), _is_held, self.sleep)
        except SmbFailed as error:
            if may_be_missing and error.status in NOT_FOUND:
                return False
            raise
        return True

    def _trans2(self, function: int, parameters: bytes, tree: int, what: str) -> tuple[bytes, bytes]:
        words = struct.pack(
            "<HHHHBBHIHHHHHBBH",
            len(parameters),  # TotalParameterCount
            0,  # TotalDataCount
            64,  # MaxParameterCount
            min(self.wire.buffer, 0xE000) - 256,  # MaxDataCount
            0,  # MaxSetupCount
            0,  # Reserved1
            0,  # Flags
            0,  # Timeout
            0,  # Reserved2
            len(parameters),  # ParameterCount
            68,  # ParameterOffset
            0,  # DataCount
            0,  # DataOffset
            1,  # SetupCount
            0,  # Reserved3
            function,
        )
        message = self.wire.send(_TRANS2, words, b"\0\0\0" + parameters, tree)
        return self._receive_transaction(_TRANS2, message, what)

    def _receive_transaction(self, command: int, message: int, what: str) -> tuple[bytes, bytes]:
        """Return parameters and data of a transaction's response, which may consist of several messages."""
        parameters = bytearray()
        data = bytearray()
        while True:
            reply = self.wire.receive(command, message)
            if reply.status not in (0, _BUFFER_OVERFLOW):
                raise smb_failed(self.wire.host, what, reply.status)

            (
                total_parameters,
                total_data,
                _reserved,
                parameter_count,
                parameter_offset,
                _displacement,
                data_count,
                data_offset,
            ) = struct.unpack_from("<HHHHHHHH", reply.words)
            parameters += reply.raw[parameter_offset : parameter_offset + parameter_count]
            data += reply.raw[data_offset : data_offset + data_count]
            if len(parameters) >= total_parameters and len(data) >= total_data:
                return bytes(parameters), bytes(data)

    def _nt_transact(self, function: int, parameters: bytes, data: bytes, tree: int, what: str) -> tuple[bytes, bytes]:
        """Run a transaction whose response fits into one message, and return its parameters and data."""
        start = 76
        pad = -len(parameters) % 4
        # Setting rights returns nothing, and must leave no room for a response [V, MS-CIFS 2.2.7.3.1].
        has_response = function != _SET_SECURITY
        max_parameters = _MAX_PARAMETER_BYTES if has_response else 0
        max_data = min(self.wire.buffer, _MAX_DATA_BYTES) - 256 if has_response else 0
        words = struct.pack(
            "<BHIIIIIIIIBH",
            0,  # MaxSetupCount
            0,  # Reserved1
            len(parameters),  # TotalParameterCount
            len(data),  # TotalDataCount
            max_parameters,  # MaxParameterCount
            max_data,  # MaxDataCount
            len(parameters),  # ParameterCount
            start,  # ParameterOffset
            len(data),  # DataCount
            start + len(parameters) + pad,  # DataOffset
            0,  # SetupCount
            function,
        )

        reply = self._checked_request(_NT_TRANSACT, words, b"\0" * 3 + parameters + b"\0" * pad + data, tree, what)
        if len(reply.words) < 36:
            return b"", b""
        parameter_count, parameter_offset, _displacement, data_count, data_offset = struct.unpack_from(
            "<IIIII", reply.words, 11
        )
        return reply.raw[parameter_offset : parameter_offset + parameter_count], reply.raw[
            data_offset : data_offset + data_count
        ]


def _parse_rows(data: bytes, count: int) -> Sequence[_Row]:
    rows = []
    offset = 0
    for unused in range(count):
        if offset + 94 > len(data):
            break
        next_entry_offset, resume_key = struct.unpack_from("<II", data, offset)
        modified = struct.unpack_from("<q", data, offset + 24)[0]
        size = struct.unpack_from("<q", data, offset + 40)[0]
        attributes, name_length = struct.unpack_from("<II", data, offset + 56)
        raw_name = data[offset + 94 : offset + 94 + name_length]
        entry = DirEntry(
            name=raw_name.decode("utf-16-le", "replace").rstrip("\0"),
            size=size,
            is_dir=bool(attributes & 0x10),
            modified=_epoch_seconds(modified),
            is_link=bool(attributes & _REPARSE_POINT),
        )
        rows.append(_Row(entry, raw_name, resume_key))
        if not next_entry_offset:
            break
        offset += next_entry_offset
    return rows
