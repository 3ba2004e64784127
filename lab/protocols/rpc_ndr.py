# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Network data representation (C706 chapter 14, [MS-RPCE] 2.2.5): reading requests and writing responses.

It covers only what the lab's interfaces need, in little endian: numbers, texts, arrays, pointers, and texts of the
registry and of the security authority (RPC_UNICODE_STRING), whose characters follow the structure that contains them.
"""

import struct
from collections.abc import Callable


class BadStub(Exception):
    """Parameters that do not match the interface. The call ends in a fault."""


class NdrReader:
    """A reader of a call's parameters."""

    def __init__(self, data: bytes) -> None:
        self._data = data
        self._place = 0

    def align(self, size: int) -> None:
        """Skip to the next offset that is a multiple of `size`."""
        self._place += -self._place % size

    def raw(self, count: int) -> bytes:
        """Read a number of bytes. Raises BadStub if there are too few."""
        part = self._data[self._place : self._place + count]
        if len(part) < count:
            raise BadStub
        self._place += count
        return part

    def u8(self) -> int:
        """Read a byte."""
        return self.raw(1)[0]

    def u16(self) -> int:
        """Read a number of 16 bits."""
        self.align(2)
        return int(struct.unpack("<H", self.raw(2))[0])

    def u32(self) -> int:
        """Read a number of 32 bits."""
        self.align(4)
        return int(struct.unpack("<I", self.raw(4))[0])

    def pointer(self) -> bool:
        """Read a unique pointer, and return whether it points to anything."""
        return self.u32() != 0

    def optional(self) -> int | None:
        """Read a number behind a unique pointer, or return None for a null pointer."""
        return self.u32() if self.pointer() else None

    def varying(self, width: int = 2) -> bytes:
        """Read a conformant and varying array of characters of that width, and return its bytes."""
        most = self.u32()
        offset = self.u32()
        count = self.u32()
        if offset or count > most:
            raise BadStub
        return self.raw(count * width)

    def text(self) -> str:
        """Read a UTF-16 text that ends with NUL."""
        return self.varying().decode("utf-16-le", "replace").partition("\0")[0]

    def narrow(self, encoding: str) -> str:
        """Read a text of single bytes that ends with NUL."""
        return self.varying(1).decode(encoding, "replace").partition("\0")[0]

    def text_pointer(self) -> str | None:
        """Read a text behind a unique pointer, or return None for a null pointer."""
        return self.text() if self.pointer() else None

    def array(self) -> bytes:
        """Read a conformant array of bytes."""
        return self.raw(self.u32())

    def array_pointer(self) -> bytes | None:
        """Read a conformant array of bytes behind a unique pointer, or return None for a null pointer."""
        return self.array() if self.pointer() else None

    def unicode_head(self) -> tuple[int, int, bool]:
        """Read length, maximum length and pointer of an RPC_UNICODE_STRING.

        Its characters follow the structure that contains it.
        """
        self.align(4)
        length = self.u16()
        room = self.u16()
        return length, room, self.pointer()

    def unicode(self) -> str | None:
        """Read an RPC_UNICODE_STRING outside a structure, without its NUL."""
        length, _unused, there = self.unicode_head()
        return self.unicode_letters(length) if there else None

    def unicode_letters(self, length: int) -> str:
        """Read the characters of an RPC_UNICODE_STRING."""
        return self.varying()[:length].decode("utf-16-le", "replace").rstrip("\0")


class NdrWriter:
    """A writer of a response's parameters."""

    def __init__(self) -> None:
        self._data = bytearray()
        self._referents = 0x00020000
        self._later: list[Callable[[], None]] = []

    @property
    def data(self) -> bytes:
        """Bytes written so far."""
        return bytes(self._data)

    def align(self, size: int) -> None:
        """Pad to the next offset that is a multiple of `size`."""
        self._data += bytes(-len(self._data) % size)

    def raw(self, data: bytes) -> None:
        """Write bytes unchanged."""
        self._data += data

    def u8(self, value: int) -> None:
        """Write a byte."""
        self._data.append(value)

    def u16(self, value: int) -> None:
        """Write a number of 16 bits."""
        self.align(2)
        self._data += struct.pack("<H", value & 0xFFFF)

    def u32(self, value: int) -> None:
        """Write a number of 32 bits."""
        self.align(4)
        self._data += struct.pack("<I", value & 0xFFFFFFFF)

    def pointer(self, there: bool = True) -> None:
        """Write a pointer. The data that it points to must follow."""
        self._referents += 4
        self.u32(self._referents if there else 0)

    def optional(self, value: int | None) -> None:
        """Write an optional number behind a unique pointer."""
        self.pointer(value is not None)
        if value is not None:
            self.u32(value)

    def varying(self, data: bytes, width: int = 2, most: int | None = None) -> None:
        """Write a conformant and varying array of characters of that width."""
        count = len(data) // width
        self.u32(count if most is None else max(most, count))
        self.u32(0)
        self.u32(count)
        self.raw(data)

    def text(self, text: str) -> None:
        """Write a UTF-16 text that ends with NUL."""
        self.varying((text + "\0").encode("utf-16-le"))

    def text_pointer(self, text: str | None) -> None:
        """Write an optional text behind a unique pointer."""
        self.pointer(text is not None)
        if text is not None:
            self.text(text)

    def array(self, data: bytes) -> None:
        """Write a conformant array of bytes."""
        self.u32(len(data))
        self.raw(data)

    def later_text(self, text: str | None) -> None:
        """Write a pointer to a text within a structure. `settle` writes the text."""
        self.pointer(text is not None)
        if text is not None:
            self._later.append(lambda: self.text(text))

    def later_narrow(self, text: str | None, encoding: str) -> None:
        """Write a pointer to a text of single bytes within a structure. `settle` writes the text."""
        self.pointer(text is not None)
        if text is not None:
            self._later.append(lambda: self.varying((text + "\0").encode(encoding, "replace"), 1))

    def later_unicode(self, text: str | None, *, nul: bool = False) -> None:
        """Write an RPC_UNICODE_STRING within a structure. `settle` writes its characters.

        `nul`: end the text with NUL, and count it.
        """
        data = b"" if text is None else (text + ("\0" if nul else "")).encode("utf-16-le")
        self.align(4)
        self.u16(len(data))
        self.u16(len(data))
        self.pointer(text is not None)
        if text is not None:
            self._later.append(lambda: self.varying(data))

    def later(self, action: Callable[[], None]) -> None:
        """Defer the data behind a pointer within a structure until `settle` writes it."""
        self._later.append(action)

    def settle(self) -> None:
        """Write the data behind the pointers of a complete structure."""
        while self._later:
            waiting = self._later
            self._later = []
            for action in waiting:
                action()

    def unicode(self, text: str | None, *, nul: bool = False) -> None:
        """Write an RPC_UNICODE_STRING outside a structure."""
        self.later_unicode(text, nul=nul)
        self.settle()
