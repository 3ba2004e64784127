# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads and makes security descriptors as SMB transfers them: owner and access list [V, MS-DTYP 2.4.2 to 2.4.6]."""

from __future__ import annotations

import struct
from collections.abc import Sequence

from ....hosts.errors import Unreadable
from ....hosts.rights import ADMINISTRATORS, CLOSED, Account, Entry, Rights

_HEAD, _LIST, _ENTRY = struct.Struct("<BBHIIII"), struct.Struct("<BBHHH"), struct.Struct("<BBHI")
# SE_DACL_PRESENT, SE_DACL_PROTECTED, SE_SELF_RELATIVE.
_PRESENT, _PROTECTED, _RELATIVE = 0x0004, 0x1000, 0x8000
_SIMPLE = (0, 1)
"""Types of entries that allow or deny. Other types, as on objects of Active Directory, do not occur on files."""


def descriptor(listed: Sequence[Entry] = CLOSED) -> bytes:
    """Return the descriptor of a file or folder that belongs to the administrators, by default only for them.

    New files in the folder inherit the entries. The folder itself inherits none from its parent.
    """
    owner = _encode_sid(ADMINISTRATORS)
    entries = b""
    for each in listed:
        who = _encode_sid(each.account.sid)
        entries += _ENTRY.pack(each.kind, each.flags, _ENTRY.size + len(who), each.mask) + who
    rights = _LIST.pack(2, 0, _LIST.size + len(entries), len(listed), 0) + entries
    control = _RELATIVE | _PROTECTED | _PRESENT
    return _HEAD.pack(1, 0, control, _HEAD.size, 0, 0, _HEAD.size + len(owner)) + owner + rights


def rights_of(host: str, data: bytes) -> Rights:
    """Return owner and access list of a descriptor, without account names. Raises Unreadable for an unknown format."""
    try:
        unused, unused_too, control, owner, unused_group, unused_audit, place = _HEAD.unpack_from(data)
        del unused, unused_too, unused_group, unused_audit
        listed = _entries(data, place) if control & _PRESENT and place else None
        return Rights(Account(_decode_sid(data, owner)) if owner else Account(""), listed)
    except (struct.error, IndexError):
        raise Unreadable(
            f"{host} returns the owner of a file in an unknown format",
            remedy="check the file's properties on the host",
        ) from None


def _entries(data: bytes, place: int) -> list[Entry]:
    count = _LIST.unpack_from(data, place)[3]
    place += _LIST.size
    entries = []
    for unused in range(count):
        kind, flags, size, mask = _ENTRY.unpack_from(data, place)
        if kind in _SIMPLE:
            entries.append(Entry(Account(_decode_sid(data, place + _ENTRY.size)), mask, flags, kind))
        place += size
    return entries


def _encode_sid(sid: str) -> bytes:
    numbers = [int(number) for number in sid.split("-")[2:]]
    rest = numbers[1:]
    return struct.pack("<BB", 1, len(rest)) + numbers[0].to_bytes(6, "big") + struct.pack(f"<{len(rest)}I", *rest)


def _decode_sid(data: bytes, place: int) -> str:
    numbers = struct.unpack_from(f"<{data[place + 1]}I", data, place + 8)
    return "-".join(["S-1", str(int.from_bytes(data[place + 2 : place + 8], "big")), *map(str, numbers)])
