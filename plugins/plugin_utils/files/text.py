# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Text files that people have written or saved, with whatever program. Every such file is read here.

Notepad and Windows PowerShell (``>``) write UTF-16, and other programs a byte-order mark before UTF-8; these can be
recognised. A legacy code page cannot: the same byte is ü in one and ³ in another. So such a byte is refused where it
matters.
"""

from __future__ import annotations

import codecs
import re
from pathlib import Path

from ..hosts.errors import Refused
from ..wording.repeated_parts import with_line
from . import limits

# The longer marks come first, because that of UTF-32 begins with that of UTF-16.
_BYTE_ORDER_MARKS = (
    (codecs.BOM_UTF8, "utf-8"),
    (codecs.BOM_UTF32_LE, "utf-32-le"),
    (codecs.BOM_UTF32_BE, "utf-32-be"),
    (codecs.BOM_UTF16_LE, "utf-16-le"),
    (codecs.BOM_UTF16_BE, "utf-16-be"),
)
UNDECODED_BYTE = re.compile("[\udc80-\udcff]")
"""A byte that is not UTF-8, as ``decode`` returns it (surrogateescape)."""
SAVE_AS_UTF8 = "Save the file as UTF-8 (in Notepad: Save As, Encoding: UTF-8)."
_DOS_END_OF_FILE = "\x1a"


def read_text(path: str | Path) -> str:
    """Return the text of a file. Raises OSError, and Refused with the line if its code page is unknown."""
    text = decode(limits.read(path))
    if problem := code_page_problem(path, text):
        raise Refused(problem, remedy=SAVE_AS_UTF8)
    return text


def code_page_problem(path: str | Path, text: str) -> str:
    """Return where the decoded text of a file has its first byte that is not UTF-8, or an empty text."""
    match = UNDECODED_BYTE.search(text)
    if not match:
        return ""
    return f"{with_line(path, line_of(match))}: {describe_undecoded_byte(match[0])}"


def line_of(match: re.Match[str]) -> int:
    """Return the number of the line in which a match begins."""
    return match.string.count("\n", 0, match.start()) + 1


def encoding_of(data: bytes) -> tuple[str, int]:
    """Return the encoding of a file by its first four bytes, and the length of its byte-order mark."""
    for mark, name in _BYTE_ORDER_MARKS:
        if data.startswith(mark):
            return name, len(mark)
    # UTF-16 without a mark is recognised by its zeros, because our files begin with an ASCII character.
    if data[:1] == b"\0":
        return "utf-16-be", 0
    if data[1:2] == b"\0":
        return "utf-16-le", 0
    return "utf-8", 0


def decode(data: bytes) -> str:
    """Decode the content of a file, with ``\\n`` as line end. The caller has to check for ``UNDECODED_BYTE`` bytes."""
    encoding, start = encoding_of(data)
    text = data[start:].decode(encoding, "surrogateescape" if encoding == "utf-8" else "replace")
    return text.replace("\r\n", "\n").replace("\r", "\n").rstrip(_DOS_END_OF_FILE)


def describe_undecoded_byte(character: str) -> str:
    """Return a sentence about a byte that is not UTF-8."""
    byte = ord(character) - 0xDC00
    likely_character = bytes([byte]).decode("cp1252", "replace")
    return (
        f"this is not UTF-8, but an unspecified legacy code page: {likely_character} (the byte {byte:02X}) may mean "
        "another character"
    )


def looks_like_ini(text: str) -> bool:
    """Return whether a text has a [section] and then a key, as an answer file has. No message may quote such a text."""
    return "=" in text.partition("[")[2].partition("]")[2]


__all__ = [
    "SAVE_AS_UTF8",
    "UNDECODED_BYTE",
    "code_page_problem",
    "decode",
    "describe_undecoded_byte",
    "encoding_of",
    "line_of",
    "looks_like_ini",
    "read_text",
]
