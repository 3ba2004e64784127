# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Security identifiers in remote procedure calls."""

from ..windows.identities import Sid, pack_sid
from .rpc_ndr import NdrReader, NdrWriter


def read_sid(read: NdrReader) -> Sid:
    """Read a conformant security identifier."""
    count = read.u32()
    _unused = read.u8()
    number = read.u8()
    authority = int.from_bytes(read.raw(6), "big")
    return (authority, *(read.u32() for unused_index in range(min(count, number))))


def write_sid(write: NdrWriter, sid: Sid) -> None:
    """Write a conformant security identifier."""
    write.u32(len(sid) - 1)
    write.raw(pack_sid(sid))
