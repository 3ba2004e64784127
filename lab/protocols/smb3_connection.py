# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""One connection by SMB 3.1.1 ([MS-SMB2]), as modern Windows serves it: logon, shares, and files to read and write."""

import hashlib
import secrets
import socket
import struct
from collections.abc import Callable
from contextlib import ExitStack
from dataclasses import dataclass

from ..errors import Win32Error
from . import spnego_tokens
from .connections import Reset
from .logon import Logon
from .smb3_protection import SEALED_MAGIC, TRANSFORM, Protection, extend_hash
from .smb_connection import Connection
from .smb_files import OpenFile, keep, open_file
from .smb_info_levels import attributes
from .smb_logon import LogonSession
from .smb_packet import Malformed
from .smb_status import NtError, Status, of_win32
from .smb_trees import ALL_ACCESS, READ_ACCESS, Tree, open_share
lazy from .smb_server import SmbServer

_MAGIC = b"\xfeSMB"
#: Magic, size, charge, status, command, credits, flags, next message, number, process, share, session, signature.
_HEADER = struct.Struct("<4sHHIHHIIQIIQ16s")
_RESPONSE = 0x1
_SIGNED = 0x8
_DIALECT = 0x0311
_LARGE_MESSAGES = 0x4
_SIGNING = 0x1
_SIGNING_REQUIRED = 0x2
_INTEGRITY = 1
_ENCRYPTION = 2
_SHA512 = 1
_AES_128_GCM = 2
#: Most bytes that are read or written at once [R: 8 MB since Windows Server 2012].
_MOST = 2**23
_SHARE_DISK = 1
_SHARE_PIPE = 2
NEGOTIATE = 0
SESSION_SETUP = 1


@dataclass
class _Request:
    """A received message."""

    packet: bytes
    charge: int
    command: int
    credits: int
    flags: int
    number: int
    process: int
    share: int
    session: int
    sealed: bool

    def body(self, layout: str) -> tuple[int, ...]:
        """Return the fields of the body after its size. Raises NtError if there are too few."""
        try:
            return struct.unpack_from("<" + layout, self.packet, _HEADER.size + 2)
        except struct.error as error:
            raise NtError(Status.INVALID_PARAMETER) from error

    def part(self, offset: int, length: int) -> bytes:
        """Return a part of the message. Raises NtError if it is incomplete."""
        if offset + length > len(self.packet):
            raise NtError(Status.INVALID_PARAMETER)
        return self.packet[offset : offset + length]


@dataclass
class _Session:
    """A logon. Until it is complete, it has no protection."""

    logon: Logon
    messages: bytes
    """Hash of all messages before."""
    protection: Protection | None = None


class Smb3Connection(Connection):
    """The state of a connection by SMB 3."""

    longest = _MOST + 0x10000

    def __init__(self, server: SmbServer, connection: socket.socket) -> None:
        super().__init__(server, connection)
        self._messages = bytes(64)
        self._logons: dict[int, _Session] = {}

    def respond(self, packet: bytes) -> list[bytes]:
        """Return the response to a message. Raises Malformed."""
        request = self._parse(packet)
        try:
            with self.world.clock.lock:
                self.world.clock.now()
                status, body = self._answer(request)
        except Reset:
            raise
        except Exception:
            self.server.trouble()
            status = Status.UNEXPECTED_IO_ERROR
            body = _ERROR
        self.break_now_and_then()
        return [self._pack(request, status, body)]

    def _parse(self, packet: bytes) -> _Request:
        """Parse a message after its encryption or signature was checked. Raises Malformed."""
        sealed = packet[:4] == SEALED_MAGIC and len(packet) > TRANSFORM.size
        if sealed:
            found = self._logons.get(TRANSFORM.unpack_from(packet)[6])
            if found is None or found.protection is None:
                raise Malformed
            packet = found.protection.decrypt(packet)
        if len(packet) < _HEADER.size + 2 or packet[:4] != _MAGIC:
            raise Malformed
        values = _HEADER.unpack_from(packet)
        charge, command, credit, flags, following, number, process, share, session = (
            values[place] for place in (2, 4, 5, 6, 7, 8, 9, 10, 11)
        )
        if following:  # several requests in one message, which the lab does not serve
            raise Malformed
        found = self._logons.get(session)
        if found and found.protection and not sealed and found.protection.signature_of(packet) != values[12]:
            raise Malformed
        return _Request(packet, charge, command, credit, flags, number, process, share, session, sealed)

    def _answer(self, request: _Request) -> tuple[int, bytes]:
        """Return status and body of the response."""
        function = _COMMANDS.get(request.command)
        try:
            if function is None:
                raise NtError(Status.NOT_SUPPORTED)
            if request.command not in (NEGOTIATE, SESSION_SETUP) and request.session not in self.sessions:
                raise NtError(Status.ACCESS_DENIED)
            return function(self, request)
        except NtError as error:
            return error.status, _ERROR
        except Win32Error as error:
            return of_win32(error.code), _ERROR

    def _pack(self, request: _Request, status: int, body: bytes) -> bytes:
        """Return a response as it is sent."""
        found = self._logons.get(request.session)
        protection = found.protection if found else None
        signed = protection is not None and not request.sealed
        flags = _RESPONSE | (_SIGNED if signed else 0)
        credit = max(request.credits, request.charge, 1)
        packet = _HEADER.pack(
            *(_MAGIC, _HEADER.size, request.charge, status, request.command, credit, flags, 0),
            *(request.number, request.process, request.share, request.session, bytes(16)),
        )
        packet += body
        if request.command == NEGOTIATE:
            self._messages = extend_hash(self._messages, packet)
        elif found and protection is None:
            found.messages = extend_hash(found.messages, packet)
        if protection is None:
            return packet
        return protection.encrypt(packet, request.session) if request.sealed else protection.sign(packet)

    # -- the commands

    def _negotiate(self, request: _Request) -> tuple[int, bytes]:
        """Agree on SMB 3.1.1 with AES-128-GCM, which all modern clients offer."""
        count, place, contexts = request.body("H8x16xIH")
        dialects = struct.unpack(f"<{count}H", request.part(_HEADER.size + 36, 2 * count))
        if _DIALECT not in dialects or _AES_128_GCM not in _ciphers(request, place, contexts):
            raise NtError(Status.NOT_SUPPORTED)

        self._messages = extend_hash(bytes(64), request.packet)
        token = spnego_tokens.offer()
        end = _HEADER.size + 64 + len(token)
        padding = bytes(-end % 8)
        guid = hashlib.md5(self.host.computer_name.encode(), usedforsecurity=False).digest()
        body = struct.pack(
            "<HHHH16sIIIIQQHHI",
            *(65, _SIGNING | (_SIGNING_REQUIRED if self.host.controller else 0), _DIALECT, 2, guid, _LARGE_MESSAGES),
            *(_MOST, _MOST, _MOST, self.filetime(self.world.clock.time), 0),
            *(_HEADER.size + 64, len(token), end + len(padding)),
        )
        integrity = struct.pack("<HHH32s", 1, 32, _SHA512, secrets.token_bytes(32))
        cipher = struct.pack("<HH", 1, _AES_128_GCM)
        agreed = struct.pack("<HHI", _INTEGRITY, len(integrity), 0) + integrity
        agreed += bytes(-len(agreed) % 8) + struct.pack("<HHI", _ENCRYPTION, len(cipher), 0) + cipher
        return Status.SUCCESS, body + token + padding + agreed

    def _set_up_session(self, request: _Request) -> tuple[int, bytes]:
        offset, length = request.body("BBIIHH")[4:]
        token = request.part(offset, length)
        request.session = request.session or secrets.randbits(63) | 1
        found = self._logons.get(request.session)
        if found is None:
            found = _Session(Logon(self.server.accounts, self.host), self._messages)
            self._logons[request.session] = found

        found.messages = extend_hash(found.messages, request.packet)
        try:
            answer = found.logon.step(token)
        except NtError:
            del self._logons[request.session]
            raise

        status = Status.MORE_PROCESSING_REQUIRED
        if found.logon.account:
            status = Status.SUCCESS
            found.protection = Protection(found.logon.session_key, found.messages)
            admin = self.host.is_administrator(found.logon.account)
            self.sessions[request.session] = LogonSession(request.session, found.logon.account, b"", admin)
        return status, struct.pack("<HHHH", 9, 0, _HEADER.size + 8, len(answer)) + answer

    def _log_off(self, request: _Request) -> tuple[int, bytes]:
        del self.sessions[request.session]
        self.drop_files(lambda opened: opened.uid == request.session)
        return Status.SUCCESS, _DONE

    def _connect_share(self, request: _Request) -> tuple[int, bytes]:
        _unused, offset, length = request.body("HHH")
        name = request.part(offset, length).decode("utf-16-le", "replace").rpartition("\\")[2]
        tree = open_share(self, self.sessions[request.session], name)
        self.trees[tree.tid] = tree
        request.share = tree.tid
        kind = _SHARE_PIPE if tree.files is None else _SHARE_DISK
        access = ALL_ACCESS if tree.writable else READ_ACCESS
        return Status.SUCCESS, struct.pack("<HBBIII", 16, kind, 0, 0, 0, access)

    def _disconnect_share(self, request: _Request) -> tuple[int, bytes]:
        tree = self._tree(request)
        self.drop_files(lambda opened: opened.tid == tree.tid)
        del self.trees[tree.tid]
        return Status.SUCCESS, _DONE

    def _tree(self, request: _Request) -> Tree:
        found = self.trees.get(request.share)
        if found is None or found.uid != request.session:
            raise NtError(Status.NETWORK_NAME_DELETED)
        return found

    def _create(self, request: _Request) -> tuple[int, bytes]:
        """Open or create a file or a folder."""
        values = request.body("BBIQQIIIIIHHII")
        access, _unused, sharing, disposition, options, offset, length = values[5:12]
        name = request.part(offset, length).decode("utf-16-le", "replace")
        tree = self._tree(request)
        # Without shared write access, a file cannot be opened while another process writes to it.
        if not sharing & 2 and tree.disk().held(tree.path(name)):
            raise NtError(Status.SHARING_VIOLATION)
        opened, action = open_file(self, tree, request.session, name, access, disposition, options)
        number = keep(self, opened)
        return Status.SUCCESS, struct.pack("<HBBI", 89, 0, 0, action) + self._facts(opened) + struct.pack(
            "<IQQII", 0, number, number, 0, 0
        )

    def _facts(self, opened: OpenFile) -> bytes:
        """Return times, sizes and attributes of a file."""
        entry = opened.entry
        return struct.pack("<QQQQQQI", *4 * [self.filetime(entry.modified)], entry.size, entry.size, attributes(entry))

    def _file(self, request: _Request, number: int) -> OpenFile:
        found = self.files.get(number)
        if not isinstance(found, OpenFile) or found.uid != request.session:
            raise NtError(Status.FILE_CLOSED)
        return found

    def _close(self, request: _Request) -> tuple[int, bytes]:
        number = request.body("HIQ")[2]
        opened = self._file(request, number)
        del self.files[number]
        opened.close()
        return Status.SUCCESS, struct.pack("<HHI", 60, 0, 0) + bytes(52)

    def _read(self, request: _Request) -> tuple[int, bytes]:
        _unused, _unused_flags, length, offset, number, _unused_half, least = request.body("BBIQQQI")
        data = self._file(request, number).read(offset, min(length, _MOST))
        if len(data) < least or (length and not data):
            raise NtError(Status.END_OF_FILE)
        return Status.SUCCESS, struct.pack("<HBBIII", 17, _HEADER.size + 16, 0, len(data), 0, 0) + data

    def _write(self, request: _Request) -> tuple[int, bytes]:
        place, length, offset, number = request.body("HIQQ")
        opened = self._file(request, number)
        opened.tree.check_writable()
        opened.write(offset, request.part(place, length))
        if fault := self.world.faults.take("copy", host=self.host.name):
            # The server closes the files of a connection only when it notices its loss [V, MS-SMB2 3.3.7.1].
            held = ExitStack()
            held.enter_context(opened.files.holding([opened.path]))
            self.world.clock.after(60.0 * fault.settings["minutes"], held.close)
            raise Reset
        return Status.SUCCESS, struct.pack("<HHIIHH", 17, 0, length, 0, 0, 0)

    def _respond_to_echo(self, request: _Request) -> tuple[int, bytes]:
        return Status.SUCCESS, _DONE


def _ciphers(request: _Request, place: int, contexts: int) -> tuple[int, ...]:
    """Return the ciphers that a client offers."""
    for _context in range(contexts):
        kind, length = struct.unpack("<HH", request.part(place, 4))
        data = request.part(place + 8, length)
        if kind == _ENCRYPTION:
            return struct.unpack(f"<{length // 2}H", data)[1:]
        place += (8 + length + 7) // 8 * 8
    return ()


_DONE = struct.pack("<HH", 4, 0)
_ERROR = struct.pack("<HBBIB", 9, 0, 0, 0, 0)
_COMMANDS: dict[int, Callable[[Smb3Connection, _Request], tuple[int, bytes]]] = {
    NEGOTIATE: Smb3Connection._negotiate,
    SESSION_SETUP: Smb3Connection._set_up_session,
    2: Smb3Connection._log_off,
    3: Smb3Connection._connect_share,
    4: Smb3Connection._disconnect_share,
    5: Smb3Connection._create,
    6: Smb3Connection._close,
    8: Smb3Connection._read,
    9: Smb3Connection._write,
    13: Smb3Connection._respond_to_echo,
}
