# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Security descriptors in binary form: owner, group and access list ([MS-DTYP] 2.4.6, self-relative)."""

import struct
from collections.abc import Sequence
from dataclasses import dataclass

from ..windows import identities
from ..windows.rights import Ace

#: SE_DACL_PRESENT, SE_DACL_AUTO_INHERITED, SE_DACL_PROTECTED and SE_SELF_RELATIVE.
PRESENT = 0x0004
AUTO_INHERITED = 0x0400
PROTECTED = 0x1000
SELF_RELATIVE = 0x8000
_HEAD = struct.Struct("<BBHIIII")
_ALLOWED = 0
_DENIED = 1


@dataclass(frozen=True)
class Descriptor:
    """A security descriptor."""

    owner: str = ""
    aces: tuple[Ace, ...] | None = None
    """None if there is no access list, or one that allows everything to all users."""
    protected: bool = False


def pack(owner: str, group: str, aces: Sequence[Ace] | None, control: int) -> bytes:
    """Return a binary descriptor, without an owner or group that is empty.

    `aces` None with PRESENT in `control` stands for a null list.
    """
    parts = b""
    places = []
    for sid in (owner, group):
        places.append(_HEAD.size + len(parts) if sid else 0)
        parts += identities.pack_sid(identities.parse_sid(sid)) if sid else b""
    place = 0
    if aces is not None:
        place = _HEAD.size + len(parts)
        entries = b"".join(_entry(ace) for ace in aces)
        parts += struct.pack("<BBHHH", 2, 0, 8 + len(entries), len(aces), 0) + entries
    return _HEAD.pack(1, 0, SELF_RELATIVE | control, *places, 0, place) + parts


def _entry(ace: Ace) -> bytes:
    sid = identities.pack_sid(identities.parse_sid(ace.sid))
    return struct.pack("<BBHI", _DENIED if ace.denies else _ALLOWED, ace.flags, 8 + len(sid), ace.mask) + sid


def unpack(data: bytes) -> Descriptor:
    """Parse a descriptor. Raises ValueError if it is invalid."""
    try:
        revision, _unused, control, owner, _group, _system, place = _HEAD.unpack_from(data)
        if revision != 1 or not control & SELF_RELATIVE:
            raise ValueError("no self-relative descriptor")
        aces = _entries(data, place) if control & PRESENT and place else None
        return Descriptor(_sid(data, owner) if owner else "", aces, bool(control & PROTECTED))
    except (struct.error, IndexError) as problem:
        raise ValueError("a descriptor that is cut off") from problem


def _entries(data: bytes, place: int) -> tuple[Ace, ...]:
    found = []
    count = struct.unpack_from("<H", data, place + 4)[0]
    place += 8
    for _number in range(count):
        kind, flags, size, mask = struct.unpack_from("<BBHI", data, place)
        if kind not in (_ALLOWED, _DENIED) or size < 16:
            raise ValueError("an entry of another kind")
        found.append(Ace(_sid(data, place + 8), mask, flags, kind == _DENIED))
        place += size
    return tuple(found)


def _sid(data: bytes, place: int) -> str:
    count = data[place + 1]
    authority = int.from_bytes(data[place + 2 : place + 8], "big")
    return identities.sid_text((authority, *struct.unpack_from(f"<{count}I", data, place + 8)))
