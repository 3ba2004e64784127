# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Texts by which a program, a package of Windows Installer or a cabinet describes itself."""

from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

from . import cabinets
from .installer_packages import open_package, summary, table_texts

# files/signatures.py is always called first, and reports the missing library.
with suppress(ImportError):
    import pefile


def labels(path: str | Path) -> list[str]:
    """Return all texts that may describe a file, or an empty list if there are none or the file cannot be read."""
    with suppress(Exception):  # the parsers raise errors of any type for a damaged file
        magic = cabinets.read_magic(path)
        if magic == cabinets.MAGIC:
            return list(cabinets.read(path).names)
        return list(_program_labels(path) if magic[:2] == b"MZ" else _package_labels(path))
    return []


def _program_labels(path: str | Path) -> Iterator[str]:
    """Yield the texts of a program's version resource: numbers, and what Windows shows on the tab "Details"."""
    with pefile.PE(str(path), fast_load=True) as program:
        program.parse_data_directories(directories=[pefile.DIRECTORY_ENTRY["IMAGE_DIRECTORY_ENTRY_RESOURCE"]])
        for fixed in getattr(program, "VS_FIXEDFILEINFO", ()):
            for field in ("FileVersion", "ProductVersion"):
                high = getattr(fixed, f"{field}MS")
                low = getattr(fixed, f"{field}LS")
                yield f"{high >> 16}.{high & 0xFFFF}.{low >> 16}.{low & 0xFFFF}"
        for block in (child for info in getattr(program, "FileInfo", ()) for child in info):
            for table in getattr(block, "StringTable", ()):
                yield from (text.decode("utf-8", "replace") for text in table.entries.values())


def _package_labels(path: str | Path) -> Iterator[str]:
    """Yield the texts of a package's summary and tables, among them the name that Windows shows after installation."""
    with open_package(path) as package:
        yield from summary(package)
        yield from table_texts(package)
