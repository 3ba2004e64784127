# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Samba's ndrdump as a judge of RPC requests.

It decodes a request, and encodes it again. It calculates lengths and counts by its own definitions, so the bytes differ
where Samba would send another form. It does not judge values, such as an access mask.
"""

import re
import subprocess
from dataclasses import dataclass, replace
from pathlib import Path

#: impacket pads with these bytes, and Samba with zeros.
_PADDING = b"\xaa\xab\xbb\xbc\xbd\xbf\xca\xcb\xcc\xce\xdd\xee\xef"
#: Characters of a line of Samba's hex dump that hold the bytes.
_HEX_WIDTH = 50


@dataclass(frozen=True)
class Request:
    """A request: the UUID of its interface, the number of the call, and its encoded arguments."""

    interface: str
    number: int
    arguments: bytes


@dataclass(frozen=True)
class _Decoded:
    """A request as Samba reads it: the call's name, each field with a number, and Samba's encoding if it has one."""

    name: str
    numbers: list[tuple[str, str]]
    encoded: bytes | None


def compare_with_samba(request: Request, folder: Path) -> tuple[str, str]:
    """Return Samba's name of a call, and how the request differs from Samba's form, or an empty text."""
    ours = _decode(request, folder)
    if ours.encoded is None:
        return ours.name, "Samba cannot read it"
    if _is_equal(request.arguments, ours.encoded):
        return ours.name, ""

    theirs = _decode(replace(request, arguments=ours.encoded), folder)
    differences = [
        f"{field} {our_number}, not {their_number}"
        for (field, our_number), (_field, their_number) in zip(ours.numbers, theirs.numbers, strict=False)
        if our_number != their_number
    ]
    return ours.name, "; ".join(differences) or f"{len(request.arguments)} bytes, where Samba has {len(ours.encoded)}"


def _decode(request: Request, folder: Path) -> _Decoded:
    path = folder / "request"
    path.write_bytes(request.arguments)
    command = ["ndrdump", request.interface.lower(), str(request.number), "in", str(path), "--validate", "--dump-data"]
    output = subprocess.run(command, capture_output=True, text=True, errors="replace", timeout=60, check=False).stdout

    name = re.search(r"in: struct (\w+)", output)
    dump = re.search(r"bytes generated \(validate\)\n((?:\[\w+\] .*\n)*)", output)
    lines = dump[1].splitlines() if dump else []
    return _Decoded(
        name=name[1] if name else f"call {request.number} of {request.interface}",
        numbers=re.findall(r"(\w+) +: 0x\w+ \((\d+)\)", output),
        encoded=bytes.fromhex("".join(line.partition("] ")[2][:_HEX_WIDTH] for line in lines)) if dump else None,
    )


def _is_equal(ours: bytes, theirs: bytes) -> bool:
    """Compare two encodings, except for padding and the arbitrary numbers of pointers."""
    if len(ours) != len(theirs):
        return False
    for start in range(0, len(ours), 4):
        our_word = ours[start : start + 4]
        their_word = theirs[start : start + 4]
        # Samba numbers its pointers from 0x20000 in steps of 4.
        is_pointer = len(their_word) == 4 and int.from_bytes(their_word, "little") in range(0x20000, 0x21000, 4)
        if is_pointer and any(our_word):
            continue
        pairs = zip(our_word, their_word, strict=True)
        if not all(our == their or (their == 0 and our in _PADDING) for our, their in pairs):
            return False
    return True
