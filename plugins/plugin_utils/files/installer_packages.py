# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Packages of Windows Installer (``.msp``), opened so that a damaged one cannot keep olefile busy forever.

olefile repeats its work as often as a number in the file says. Header: [V] MS-CFB; summary: [V] MS-OLEPS; both as
olefile reads them.
"""

import struct
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any

# files/signatures.py is always called first, and reports the missing library.
with suppress(ImportError):
    import olefile

_HEADER = struct.Struct("<30xH12xI")
"""Size of a sector as a power of two, and number of the sectors that list all sectors, with four bytes for each."""
_SUMMARY = "\x05SummaryInformation"
_DESCRIPTIVE_PROPERTIES = (2, 3, 5, 6)
"""Properties of the summary: title, subject, keywords and comments."""
_TEXT_TYPE = 30
"""Type of a property that is a text."""
_LARGEST_SUMMARY = 1 << 20
# The encoded names of the streams that hold the texts of all tables [V, packages that msitools writes].
_STRING_POOL = "\u4840\u3f3f\u4577\u446c\u3e6a\u44b2\u482f"
_STRING_DATA = "\u4840\u3f3f\u4577\u446c\u3b6a\u45e4\u4824"
_LARGEST_TEXTS = 1 << 22


@contextmanager
def open_package(path: str | Path) -> Iterator[Any]:
    """Open a package. Raises ValueError if it claims more content than it has, and the errors of olefile."""
    size = Path(path).stat().st_size
    with Path(path).open("rb") as file:
        sector_shift, fat_sectors = _HEADER.unpack(file.read(_HEADER.size))
        # The list may have been made for a larger file.
        if sector_shift not in (9, 12) or (fat_sectors - 1) * (1 << 2 * sector_shift) // 4 > 2 * size + (64 << 20):
            raise ValueError("it lists more sectors than it has")
        with olefile.OleFileIO(file) as package:
            if sum(package.get_size(name) for name in package.listdir()) > size:
                raise ValueError("its streams are larger than it is")
            yield package


def summary(package: Any) -> Iterator[str]:
    """Yield the texts of a package's summary. Raises struct.error if it is damaged."""
    if not package.exists(_SUMMARY) or package.get_size(_SUMMARY) > _LARGEST_SUMMARY:
        return
    stream = package.openstream(_SUMMARY).read()
    section = stream[struct.unpack_from("<I", stream, 44)[0] :]
    (count,) = struct.unpack_from("<I", section, 4)
    offsets = dict(struct.iter_unpack("<II", section[8 : 8 + 8 * count]))
    for offset in (offsets[number] for number in _DESCRIPTIVE_PROPERTIES if number in offsets):
        kind, length = struct.unpack_from("<II", section, offset)
        if kind == _TEXT_TYPE:
            yield section[offset + 8 : offset + 8 + length].replace(b"\0", b"").decode("utf-8", "replace")


def table_texts(package: Any) -> Iterator[str]:
    """Yield the texts of a package's tables. Raises struct.error if their list is damaged.

    They are stored without a separator, so a build would run into a number that follows it.
    """
    if not all(
        package.exists(name) and package.get_size(name) < _LARGEST_TEXTS for name in (_STRING_POOL, _STRING_DATA)
    ):
        return
    data = package.openstream(_STRING_DATA).read()
    begin = 0
    high_length = 0
    # The first entry is the code page.
    for length, references in struct.iter_unpack("<HH", package.openstream(_STRING_POOL).read()[4:]):
        end = begin + (high_length << 16 | length)
        # A text of 64 KB or more has two entries. The first has the upper half of its length.
        high_length = 0 if high_length or length else references
        if end > begin:
            yield data[begin:end].decode("utf-8", "replace")
        begin = end
    # If the lengths were misread, nothing is lost.
    if rest := data[begin:]:
        yield rest.decode("utf-8", "replace")
