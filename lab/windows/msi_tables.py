# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the tables of a real package of Windows Installer.

A package is a compound file. Each table is a stream that has its columns one after the other, and texts are numbers in
a common pool [V, the packages that msitools writes, compared with its msiinfo].
"""

import struct
from string import ascii_lowercase, ascii_uppercase, digits

import olefile

_LETTERS = f"{digits}{ascii_uppercase}{ascii_lowercase}._"
_TABLE = 0x4840
_ONE = 0x4800
_TWO = 0x3800
#: Columns of the tables that the lab uses: t is a text, n a number of two bytes [V, Windows Installer's reference].
#: The last column of CustomAction has four bytes, and is not used.
_COLUMNS = {
    "Property": "tt",
    "LaunchCondition": "tt",
    "InstallExecuteSequence": "ttn",
    "Registry": "tntttt",
    "CustomAction": "tnttnn",
}

Tables = dict[str, list[tuple[str, ...]]]


def read_tables(content: bytes) -> Tables | None:
    """Return the rows of the tables, with numbers as texts, or None if the file is no package."""
    if not content.startswith(olefile.MAGIC):
        return None
    try:
        with olefile.OleFileIO(content) as file:
            streams = {_name(path[0]): file.openstream(path).read() for path in file.listdir()}
        texts = [""]
        at = 0
        for size, _uses in struct.iter_unpack("<HH", streams["_StringPool"][4:]):
            texts.append(streams["_StringData"][at : at + size].decode("cp1252"))
            at += size
        return {name: _rows(streams.get(name, b""), kinds, texts) for name, kinds in _COLUMNS.items()}
    except OSError, LookupError, ValueError, struct.error:
        return None


def _name(packed: str) -> str:
    """Return the name of a stream, in which one character stands for up to two."""
    name = ""
    for code in map(ord, packed):
        if _ONE <= code < _TABLE:
            name += _LETTERS[code - _ONE]
        elif _TWO <= code < _ONE:
            name += _LETTERS[(code - _TWO) % 64] + _LETTERS[(code - _TWO) // 64]
    return name


def _rows(stream: bytes, kinds: str, texts: list[str]) -> list[tuple[str, ...]]:
    cells = [cell for (cell,) in struct.iter_unpack("<H", stream)]
    count = len(cells) // len(kinds)
    return [
        tuple(
            texts[cell] if kind == "t" else str(cell - 0x8000)
            for kind, cell in zip(kinds, cells[row::count], strict=True)
        )
        for row in range(count)
    ]
