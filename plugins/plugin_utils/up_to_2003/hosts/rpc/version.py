# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the version of a program from the few relevant bytes of its file ([V], PE format)."""

import struct
from collections.abc import Callable

Read = Callable[[int, int], bytes]
"""Function that returns bytes for an offset and a size; fewer at the end of the file."""

_RESOURCE_DIRECTORY = 2
_RT_VERSION = 16
_SIGNATURE = struct.pack("<I", 0xFEEF04BD)
_SUBFOLDER = 0x80000000


def file_version(read: Read) -> str | None:
    """Return the version from VS_FIXEDFILEINFO, as in ``6.5.7638.1``, or None if the file has none or is no program."""
    try:
        return _file_version(read)
    except struct.error, IndexError:
        return None


def _file_version(read: Read) -> str | None:
    dos_header = read(0, 64)
    if dos_header[:2] != b"MZ":
        return None
    pe_offset = struct.unpack_from("<I", dos_header, 60)[0]
    pe = read(pe_offset, 24 + 256)
    if pe[:4] != b"PE\0\0":
        return None
    sections = struct.unpack_from("<H", pe, 6)[0]
    optional_header_size = struct.unpack_from("<H", pe, 20)[0]
    # The table of directories follows after 96 bytes in a 32-bit program, and after 112 in a 64-bit one.
    directories_offset = 24 + (112 if struct.unpack_from("<H", pe, 24)[0] == 0x20B else 96)
    resources = struct.unpack_from("<I", pe, directories_offset + 8 * _RESOURCE_DIRECTORY)[0]
    if not resources:
        return None
    table = read(pe_offset + 24 + optional_header_size, 40 * sections)
    section_rows = [struct.unpack_from("<IIII", table, 40 * index + 8) for index in range(sections)]

    def file_offset(address: int) -> int | None:
        for size, section_address, raw_size, raw in section_rows:
            if section_address <= address < section_address + max(size, raw_size):
                return int(address - section_address + raw)
        return None

    root = file_offset(resources)
    if root is None:
        return None
    entry = _resource_folder(read, root, 0).get(_RT_VERSION)
    for unused in range(2):
        # The first name, then the first language.
        if entry is None or not entry & _SUBFOLDER:
            return None
        entry = next(iter(_resource_folder(read, root, entry & ~_SUBFOLDER).values()), None)
    if entry is None or entry & _SUBFOLDER:
        return None
    address, size = struct.unpack("<II", read(root + entry, 8))
    data_offset = file_offset(address)
    if data_offset is None:
        return None
    data = read(data_offset, min(size, 512))
    info_offset = data.find(_SIGNATURE)
    if info_offset < 0:
        return None
    high, low = struct.unpack_from("<II", data, info_offset + 8)
    return f"{high >> 16}.{high & 0xFFFF}.{low >> 16}.{low & 0xFFFF}"


def _resource_folder(read: Read, root: int, offset: int) -> dict[int, int]:
    """Return the entries of a resource folder: number or name -> offset of its content from the root."""
    named, numbered = struct.unpack("<HH", read(root + offset + 12, 4))
    rows = read(root + offset + 16, 8 * (named + numbered))
    return dict(struct.iter_unpack("<II", rows[: len(rows) // 8 * 8]))
