# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The records of an event log, as [MS-EVEN] 2.2.3 describes them (EVENTLOGRECORD). Pure."""

import struct
from collections.abc import Iterator
from typing import NamedTuple

from ....hosts.models import Event

_HEAD_BYTES = 56
_TYPES = {
    0: "success",
    1: "error",
    2: "warning",
    4: "information",
    8: "audit_success",
    16: "audit_failure",
}


class Record(NamedTuple):
    """An entry of a log with its number, the time when it was written, and all of its bytes."""

    number: int
    written: int
    data: bytes

    def decode(self) -> Event:
        """Return the event."""
        generated, event_id, kind, string_count, string_offset = struct.unpack_from("<12xI4xIHH8xI", self.data)
        source, computer = self._texts_at(_HEAD_BYTES, 2)
        strings = self._texts_at(string_offset, string_count)
        return Event(
            time=float(generated),
            source=source,
            id=event_id & 0xFFFF,
            type=_TYPES.get(kind, "unknown"),
            text="\n".join(strings),
            strings=tuple(strings),
            computer=computer,
        )

    def _texts_at(self, offset: int, count: int) -> list[str]:
        """Return so many zero-terminated texts. Those that the record lacks are empty."""
        return (self.data[offset:].decode("utf-16-le", "replace") + "\0" * count).split("\0", count)[:count]


def parse(block: bytes) -> Iterator[Record]:
    """Yield the records of a block. A damaged one ends it."""
    offset = 0
    while offset + _HEAD_BYTES <= len(block):
        length, signature, number, written = struct.unpack_from("<I4sI4xI", block, offset)
        if signature != b"LfLe" or length < _HEAD_BYTES or offset + length > len(block):
            return
        yield Record(number, written, block[offset : offset + length])
        offset += length
