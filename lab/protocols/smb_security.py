# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Owners and access lists over SMB 1: NT_TRANSACT_CREATE, _QUERY_SECURITY_DESC and _SET_SECURITY_DESC.

Fields: [V, MS-CIFS 2.2.7.1, 2.2.7.3 and 2.2.7.6]. Rights of the open file that each part needs, and that users can give
a file only to themselves or to a group that they may own for: [V, MS-FSA 2.1.5.13 and 2.1.5.16, MS-DTYP 2.5.3]. A
change does not affect existing files in a folder, because the programs that change rights do that, and not the server
[V, Microsoft's "Automatic Propagation of Inheritable ACEs"]. A drive with FAT has no rights: its files are reported to
belong to everyone, and a change is accepted without effect [I, from ReactOS].
"""

import struct
from dataclasses import replace

from ..windows import identities, rights
from ..windows.files import Files
from .descriptors import AUTO_INHERITED, PRESENT, PROTECTED, Descriptor, pack, unpack
from .smb_commands import Outcome, Transaction, nt_transaction
from .smb_files import OpenFile, keep, open_file
from .smb_info_levels import attributes
from .smb_info_requests import fields_of
from .smb_status import NtError, Status
lazy from .smb_connection import Connection

#: Parts of a descriptor ([MS-DTYP] 2.4.7): owner, group, access list.
OWNER = 0x1
GROUP = 0x2
LIST = 0x4


#: Parameters of NT_TRANSACT_CREATE before the name, which begins at the next even offset.
_CREATE = struct.Struct("<IIIQIIIIIIIIB")


@nt_transaction(1)
def create(connection: Connection, transaction: Transaction) -> Outcome:
    """Handle NT_TRANSACT_CREATE. A new folder or file has its owner and access list from the start.

    An existing one is only opened.
    """
    if len(transaction.parameters) < _CREATE.size:
        raise NtError(Status.INVALID_SMB)
    values = _CREATE.unpack_from(transaction.parameters)
    access = values[2]
    disposition = values[6]
    options = values[7]
    length = values[8]
    tree = connection.tree(transaction.message)
    session = connection.session(transaction.message)
    name = fields_of(transaction, _CREATE.size).text()
    descriptor = _read(transaction.data[:length], OWNER | LIST) if length else None

    def made(files: Files, path: str) -> None:
        if descriptor is not None and files.has_rights(path):
            _set(files, path, descriptor, OWNER | LIST, itself=True)

    opened, action = open_file(connection, tree, session.uid, name, access, disposition, options, made)
    entry = opened.entry
    moment = connection.filetime(opened.entry.modified)
    answer = struct.pack("<BBHII4Q", 0, 0, keep(connection, opened), action, 0, *[moment] * 4)
    answer += struct.pack("<IQQHHB", attributes(entry), entry.size, entry.size, 0, 0, int(entry.is_dir))
    return Outcome(answer)


@nt_transaction(6)
def query(connection: Connection, transaction: Transaction) -> Outcome:
    """Handle NT_TRANSACT_QUERY_SECURITY_DESC."""
    opened, wanted = _about(connection, transaction)
    _demand(opened, rights.READ_CONTROL)
    files = opened.files
    host = connection.host
    with connection.server.look("query rights of", opened.path):
        lineage = files.lineage(opened.path, itself=opened.itself)

    if not files.has_rights(opened.path):
        data = pack(identities.EVERYONE, identities.EVERYONE, None, PRESENT)
    else:
        own = rights.rights_of(lineage, files.system)
        old = files.system == "nt4"
        control = PRESENT if old else PRESENT | AUTO_INHERITED | (PROTECTED if own.protected else 0)
        aces = rights.access_list(lineage, files.system)
        if old:
            # Inherited entries are marked since Windows 2000 [V, MS-DTYP 2.4.4.1].
            aces = tuple(ace._replace(flags=ace.flags & ~rights.INHERITED) for ace in aces)
        data = pack(
            own.owner if wanted & OWNER else "",
            identities.group_of(host.world, own.owner) if wanted & GROUP else "",
            aces if wanted & LIST else None,
            control if wanted & LIST else 0,
        )

    length = struct.pack("<I", len(data))
    if len(data) > transaction.max_data:
        return Outcome(length, status=Status.BUFFER_TOO_SMALL)
    return Outcome(length, data)


@nt_transaction(3)
def change(connection: Connection, transaction: Transaction) -> Outcome:
    """Handle NT_TRANSACT_SET_SECURITY_DESC."""
    opened, wanted = _about(connection, transaction)
    opened.tree.check_writable()
    _demand(opened, (rights.WRITE_OWNER if wanted & OWNER else 0) | (rights.WRITE_DAC if wanted & LIST else 0))
    descriptor = _read(transaction.data, wanted)
    with connection.server.change("set rights of", opened.path):
        if opened.files.has_rights(opened.path):
            _set(opened.files, opened.path, descriptor, wanted, itself=opened.itself)
            connection.world.changed()
    return Outcome()


def _read(data: bytes, wanted: int) -> Descriptor:
    try:
        descriptor = unpack(data)
    except ValueError:
        raise NtError(Status.INVALID_SECURITY_DESCR) from None
    if wanted & OWNER and descriptor.owner not in (identities.ADMINISTRATORS, identities.SYSTEM):
        raise NtError(Status.INVALID_OWNER)
    return descriptor


def _set(files: Files, path: str, descriptor: Descriptor, wanted: int, *, itself: bool) -> None:
    lineage = files.lineage(path, itself=itself)
    entry = lineage[-1]
    own = rights.rights_of(lineage, files.system)
    if wanted & LIST:
        for child in entry.children.values():
            # Existing files keep the rights that they have inherited.
            child.rights = rights.moved([*lineage, child], files.system)
        aces = descriptor.aces if descriptor.aces is not None else (rights.Ace(identities.EVERYONE, rights.FULL),)
        own = replace(own, own=aces, protected=descriptor.protected, kept=())
    if wanted & OWNER:
        own = replace(own, owner=descriptor.owner, creator=own.creator or own.owner)
    entry.rights = own


def _about(connection: Connection, transaction: Transaction) -> tuple[OpenFile, int]:
    """Return the open file, and the requested parts of its descriptor."""
    if len(transaction.parameters) < 8:
        raise NtError(Status.INVALID_SMB)
    fid, _unused, wanted = struct.unpack_from("<HHI", transaction.parameters)
    opened = connection.opened(fid)
    if not isinstance(opened, OpenFile):
        raise NtError(Status.INVALID_HANDLE)
    return opened, wanted


def _demand(opened: OpenFile, wanted: int) -> None:
    """Raise NtError if the file was not opened with these rights."""
    if not opened.access & (rights.GENERIC_ALL | 0x02000000) and opened.access & wanted != wanted:
        raise NtError(Status.ACCESS_DENIED)
