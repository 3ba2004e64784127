# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Directory listings: FIND_FIRST2, FIND_NEXT2, FIND_CLOSE2."""

import struct
from dataclasses import dataclass, field

from ..errors import Win32Error
from ..shell.filesystem import matches
from ..windows.files import NOT_A_DIRECTORY, PATH_NOT_FOUND, Entry
from .smb_commands import Outcome, Transaction, command, transaction2
from .smb_info_levels import DIRECTORY, listed, listed_name, listed_old, plain_mask
from .smb_info_requests import fields_of, unpack
from .smb_packet import Answer, Block, Message
from .smb_status import NtError, Status
lazy from .smb_connection import Connection

CLOSE_AFTER = 0x1
CLOSE_AT_END = 0x2
RETURN_KEYS = 0x4
CONTINUE = 0x8
OLD_LEVEL = 0x0001
#: Rows begin at multiples of this offset.
ALIGNED = 8


@dataclass
class Search:
    """A listing in progress: its rows (name, entry), and how many of them have been sent."""

    rows: list[tuple[str, Entry]]
    is_on_fat: bool
    told: int = 0


@dataclass
class _Part:
    """The part of a listing that fits into one response."""

    data: bytearray = field(default_factory=bytearray)
    count: int = 0
    last: int = 0


@transaction2(0x01)
def find_first(connection: Connection, transaction: Transaction) -> Outcome:
    """Handle TRANS2_FIND_FIRST2."""
    wanted, most, flags, level, _unused = unpack(transaction, "HHHHI")
    tree = connection.tree(transaction.message)
    name = plain_mask(fields_of(transaction, 12).text())
    folder, _unused_cut, mask = name.rpartition("\\")
    base = tree.path(folder)
    files = tree.disk()
    with connection.server.look("list", f"{base.rstrip(chr(92))}\\{mask}"):
        directory = files.find(base)
        if directory is None:
            raise Win32Error(PATH_NOT_FOUND, base)
        if not directory.is_dir:
            raise Win32Error(NOT_A_DIRECTORY, base)
        entries = files.entries(base)

    rows: list[tuple[str, Entry]] = []
    if "*" in mask or "?" in mask:
        if matches("..", mask) or mask == "*":
            rows += [(".", directory), ("..", directory)]
        rows += [(entry.name, entry) for entry in entries if matches(entry.name, mask)]
    else:
        rows = [(entry.name, entry) for entry in entries if entry.name.lower() == mask.lower()]
        if not mask:
            rows = [("\\", directory)]

    if not wanted & DIRECTORY:
        rows = [(name, entry) for name, entry in rows if not entry.is_dir]
    if not rows:
        raise NtError(Status.NO_SUCH_FILE)

    search = Search(rows, is_on_fat=not files.has_rights(base))
    part = _fill(search, level, most, flags, transaction)
    ended = search.told >= len(search.rows)
    number = connection.next_fid()
    if not (flags & CLOSE_AFTER or (ended and flags & CLOSE_AT_END)):
        connection.searches[number] = search

    parameters = struct.pack("<HHHHH", number, part.count, int(ended), 0, part.last)
    return Outcome(parameters, bytes(part.data))


@transaction2(0x02)
def find_next(connection: Connection, transaction: Transaction) -> Outcome:
    """Handle TRANS2_FIND_NEXT2, which continues after the name or key that the client gives."""
    number, most, level, key, flags = unpack(transaction, "HHHIH")
    connection.tree(transaction.message)
    search = connection.searches.get(number)
    if search is None:
        raise NtError(Status.INVALID_HANDLE)
    if not flags & CONTINUE:
        search.told = _rows_up_to(search, key, transaction)
    elif connection.host.os != "nt4":
        # "W2K and bretheren can miss filenames" [V, Samba's clilist.c]. Nobody says when, so here they always do.
        search.told += 1
    part = _fill(search, level, most, flags, transaction)
    ended = search.told >= len(search.rows)
    if flags & CLOSE_AFTER or (ended and flags & CLOSE_AT_END):
        connection.searches.pop(number, None)
    return Outcome(struct.pack("<HHHH", part.count, int(ended), 0, part.last), bytes(part.data))


def _rows_up_to(search: Search, key: int, transaction: Transaction) -> int:
    """Return the number of rows up to the one that a client names. Without such a row, the listing starts again.

    FAT needs the resume key [V, Samba's clilist.c, and its bug 2729]. Other drives go by the exact name [I, its bug
    2698].
    """
    if search.is_on_fat:
        return min(key, len(search.rows))
    unicode = transaction.message.unicode
    sent = transaction.parameters[12:]
    for number, (name, _entry) in enumerate(search.rows, 1):
        if sent.startswith(listed_name(f"{name}\0", unicode)):
            return number
    return 0


@command(0x34)
def find_close(connection: Connection, message: Message, block: Block) -> Answer:
    """Handle SMB_COM_FIND_CLOSE2."""
    connection.searches.pop(block.unpack("H")[0], None)
    return Answer()


def _fill(search: Search, level: int, most: int, flags: int, transaction: Transaction) -> _Part:
    """Return rows until the response is full.

    There is at least one, because the client would otherwise repeat its request forever.
    """
    part = _Part()
    unicode = transaction.message.unicode
    before = 0
    while search.told < len(search.rows) and part.count < max(1, most):
        name, entry = search.rows[search.told]
        if level == OLD_LEVEL:
            key = struct.pack("<I", search.told + 1) if flags & RETURN_KEYS else b""
            row = listed_old(entry, name, unicode, key)
            gap = 0
        else:
            row = listed(entry, name, level, search.told + 1, unicode)
            gap = -len(part.data) % ALIGNED

        if part.count and len(part.data) + gap + len(row) > transaction.max_data:
            break
        part.data += bytes(gap)
        if part.count and level != OLD_LEVEL:
            struct.pack_into("<I", part.data, before, len(part.data) - before)

        before = part.last = len(part.data)
        part.data += row
        part.count += 1
        search.told += 1

    return part
