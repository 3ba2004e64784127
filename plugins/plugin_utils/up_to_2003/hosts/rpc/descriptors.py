# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads and makes security descriptors as SMB transfers them: owner and access list [V, MS-DTYP 2.4.2 to 2.4.6]."""

import struct
from collections.abc import Sequence

from ....hosts.errors import Unreadable
from ....hosts.rights import ADMINISTRATORS, ADMINISTRATORS_ONLY, Account, Entry, Rights

_DESCRIPTOR_HEADER = struct.Struct("<BBHIIII")
_ACL_HEADER = struct.Struct("<BBHHH")
_ACE_HEADER = struct.Struct("<BBHI")
# SE_DACL_PRESENT, SE_DACL_PROTECTED, SE_SELF_RELATIVE.
_DACL_PRESENT = 0x0004
_DACL_PROTECTED = 0x1000
_SELF_RELATIVE = 0x8000
_ALLOW_OR_DENY = (0, 1)
"""Types of entries that allow or deny. Other types, as on objects of Active Directory, do not occur on files."""


def descriptor(access_list: Sequence[Entry] = ADMINISTRATORS_ONLY) -> bytes:
    """Return the descriptor of a file or folder that belongs to the administrators, by default only for them.

    New files in the folder inherit the entries. The folder itself inherits none from its parent.
    """
    owner = _encode_sid(ADMINISTRATORS)
    entries = b""
    for entry in access_list:
        sid = _encode_sid(entry.account.sid)
        entries += _ACE_HEADER.pack(entry.kind, entry.flags, _ACE_HEADER.size + len(sid), entry.mask) + sid
    dacl = _ACL_HEADER.pack(2, 0, _ACL_HEADER.size + len(entries), len(access_list), 0) + entries
    control = _SELF_RELATIVE | _DACL_PROTECTED | _DACL_PRESENT
    return (
        _DESCRIPTOR_HEADER.pack(1, 0, control, _DESCRIPTOR_HEADER.size, 0, 0, _DESCRIPTOR_HEADER.size + len(owner))
        + owner
        + dacl
    )


def rights_of(host: str, data: bytes) -> Rights:
    """Return owner and access list of a descriptor, without account names. Raises Unreadable for an unknown format."""
    try:
        _revision, _reserved, control, owner_offset, _group, _sacl, dacl_offset = _DESCRIPTOR_HEADER.unpack_from(data)
        access_list = _parse_acl(data, dacl_offset) if control & _DACL_PRESENT and dacl_offset else None
        return Rights(Account(_decode_sid(data, owner_offset)) if owner_offset else Account(""), access_list)
    except struct.error, IndexError:
        raise Unreadable(
            f"{host} returns the owner of a file in an unknown format",
            remedy="check the file's properties on the host",
        ) from None


def _parse_acl(data: bytes, offset: int) -> list[Entry]:
    count = _ACL_HEADER.unpack_from(data, offset)[3]
    offset += _ACL_HEADER.size
    entries = []
    for unused in range(count):
        kind, flags, size, mask = _ACE_HEADER.unpack_from(data, offset)
        if kind in _ALLOW_OR_DENY:
            entries.append(Entry(Account(_decode_sid(data, offset + _ACE_HEADER.size)), mask, flags, kind))
        offset += size
    return entries


def _encode_sid(sid: str) -> bytes:
    numbers = [int(number) for number in sid.split("-")[2:]]
    sub_authorities = numbers[1:]
    return (
        struct.pack("<BB", 1, len(sub_authorities))
        + numbers[0].to_bytes(6, "big")
        + struct.pack(f"<{len(sub_authorities)}I", *sub_authorities)
    )


def _decode_sid(data: bytes, offset: int) -> str:
    numbers = struct.unpack_from(f"<{data[offset + 1]}I", data, offset + 8)
    return "-".join(["S-1", str(int.from_bytes(data[offset + 2 : offset + 8], "big")), *map(str, numbers)])
