# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Cabinets, the format of Windows updates (``.msu``): their file names and the position of their signature.

Header, folders and files: [V] Microsoft's specification of the format (MS-CAB). Position of the signature, and which
part of the header is signed: [V] osslsigncode, which signs cabinets and checks those of Microsoft.
"""

import struct
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import BinaryIO

MAGIC = b"MSCF"
IMAGE_MAGIC = b"MSWI"
"""First bytes of a file. The second is an image (MSWIM), the format of updates since Windows Server 2025 [V, DISM's
help]."""
UNSIGNED = "is an image; Microsoft signs the files in it, not the image"
"""Reason why such an image cannot be checked by itself."""
_HEADER = struct.Struct("<4sIIIIIBBHHHHH")
_FILE_ENTRY = struct.Struct("<IIHHHH")
_HAS_RESERVED_DATA = 4
"""Flag of a header with reserved data: 20 bytes if there is a signature."""
_SIGNATURE_POSITION = 44
_MAX_NAME_BYTES = 1 << 16
"""More bytes than the names in an update take."""


@dataclass(frozen=True)
class Cabinet:
    """File names in a cabinet, and the signature at its end. Its offset and size are 0 if there is none."""

    names: tuple[str, ...]
    signature_offset: int
    signature_size: int

    @property
    def signed_ranges(self) -> Iterator[tuple[int, int]]:
        """Signed ranges of the file: all but the signature, its position, and the space reserved for both."""
        yield from ((0, 4), (8, 34), (56, self.signature_offset))


def read_magic(path: str | Path) -> bytes:
    """Return the first bytes of a file, which show whether it is a cabinet or has another format."""
    with Path(path).open("rb") as file:
        return file.read(4)


def read(path: str | Path) -> Cabinet:
    """Read a cabinet. Raises ValueError if it is incomplete."""
    with Path(path).open("rb") as file:
        try:
            header = _HEADER.unpack(file.read(_HEADER.size))
            files_offset = header[4]
            count = header[9]
            flags = header[10]
            signature_offset = signature_size = 0
            if flags & _HAS_RESERVED_DATA:
                file.seek(_SIGNATURE_POSITION)
                signature_offset, signature_size = struct.unpack("<II", file.read(8))
            return Cabinet(tuple(_read_names(file, files_offset, count)), signature_offset, signature_size)
        except struct.error as error:
            raise ValueError(f"a truncated cabinet: {error}") from error


def _read_names(file: BinaryIO, files_offset: int, count: int) -> Iterator[str]:
    file.seek(files_offset)
    entries = file.read(_MAX_NAME_BYTES)
    offset = 0
    for unused in range(count):
        _FILE_ENTRY.unpack_from(entries, offset)
        name, terminator, _rest = entries[offset + _FILE_ENTRY.size :].partition(b"\0")
        if not terminator:
            raise ValueError("a cabinet with truncated names")
        yield name.decode("utf-8", "replace")
        offset += _FILE_ENTRY.size + len(name) + 1
