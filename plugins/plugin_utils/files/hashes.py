# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Hashes of files as people have them: typed, or copied from the output of certutil, Get-FileHash or sha256sum."""

import re
from collections.abc import Iterator, Sequence
from functools import cache, lru_cache
from hashlib import pbkdf2_hmac
from itertools import pairwise

from .text import UNDECODED_BYTE

NAMES = {32: "MD5", 40: "SHA-1", 64: "SHA-256", 96: "SHA-384", 128: "SHA-512"}
"""Number of hexadecimal digits -> algorithm."""
_SEPARATORS = r"[ \t\u00a0\u202f:-]"
_HEX_RUN = re.compile(rf"(?<![0-9A-Za-z])[0-9A-Fa-f]{{2}}(?:{_SEPARATORS}?[0-9A-Fa-f]{{2}})*(?![0-9A-Za-z])")
_BEFORE_NAME = (r"(?:^|[\\/*(\"']|[0-9a-f]{32}\s+|: )", r"(?<![\w.-])")
"""What precedes a file's name, the surest first. After a mere blank, it may be the end of another name."""
_AFTER_NAME = r"(?![\w.\\/-])"
_ROUNDS = 600_000
"""Rounds of PBKDF2 for a text with a password."""


@cache
def slow_hash(text: str, salt: str) -> str:
    """Return a hash against which a reader of the plan can try only few passwords."""
    return pbkdf2_hmac("sha256", text.encode(), salt.encode(), _ROUNDS).hex()


def read_hash(text: str, wanted: tuple[int, ...] = (64,), names: Sequence[str] = ()) -> str:
    """Return the hash in a text, in lower case. ``wanted``: allowed numbers of digits.

    From a list of several hashes, as ``sha256sum *`` writes it, the hash of the first of ``names`` that it has is
    taken. Raises ValueError with a sentence that says what is wrong.
    """
    digits, labelled_hashes = _parse(text, wanted)
    if re.fullmatch("[0-9A-Fa-f]+", digits) and len(digits) in wanted:
        return digits.lower()
    hashes = {digest for digest, _label in labelled_hashes}
    if len(hashes) == 1:
        return hashes.pop()
    if hashes:
        return _choose_by_name(labelled_hashes, names)
    expected = " or ".join(f"{number} hexadecimal digits ({NAMES[number]})" for number in wanted)
    if not re.fullmatch("[0-9A-Fa-f]+", digits):
        raise ValueError(f"{expected} are expected")
    hint = f", which is a {NAMES[len(digits)]}" if len(digits) in NAMES else ""
    raise ValueError(f"{expected} are expected, and there are {len(digits)}{hint}")


@lru_cache(maxsize=8)
def _parse(text: str, wanted: tuple[int, ...]) -> tuple[str, Sequence[tuple[str, str]]]:
    """Return a text without its separators, and its hashes with their labels. Many entries may share one list."""
    digits = re.sub(rf"{_SEPARATORS}|\s", "", text)
    return digits, tuple(_hashes_with_labels(text.splitlines(), wanted))


def _hashes_with_labels(lines: list[str], wanted: tuple[int, ...]) -> Iterator[tuple[str, str]]:
    """Yield each hash with the line that names its file."""
    padded = ["", *(line.strip() for line in lines if line.strip())]
    paths = _paths_in_format_list(padded)
    for number, (previous, line) in enumerate(pairwise(padded), 1):
        label = paths.get(number, line)
        if previous.endswith(":") and _HEX_RUN.fullmatch(line):
            label = previous  # certutil
        runs = (re.sub(_SEPARATORS, "", run) for run in _HEX_RUN.findall(line))
        yield from ((run.lower(), label) for run in runs if len(run) in wanted)


def _paths_in_format_list(lines: Sequence[str]) -> dict[int, str]:
    """Return the line Path by the number of its line Hash. ``Get-FileHash | Format-List`` writes them in any order."""
    paths = {}
    numbers: dict[str, int] = {}
    for number, line in enumerate(lines):
        if field := re.match(r"(hash|path)\s*:", line.lower()):
            numbers[field[1]] = number
        if "hash" in numbers and "path" in numbers:
            paths[numbers["hash"]] = lines[numbers["path"]]
            numbers = {}
    return paths


def _choose_by_name(labelled_hashes: Sequence[tuple[str, str]], names: Sequence[str]) -> str:
    """Return the only hash with one of the names. Raises ValueError."""
    any_name = re.compile("|".join(map(_name_pattern, names)), re.IGNORECASE)
    candidates = [(digest, label) for digest, label in labelled_hashes if any_name.search(label)]
    patterns = [before + _name_pattern(name) + _AFTER_NAME for name in names for before in _BEFORE_NAME]
    # The file may have had a longer name when it was hashed.
    patterns += [_name_pattern(name) for name in names[-1:]]
    how_many = "but none"
    for pattern in patterns:
        hashes = {digest for digest, label in candidates if re.search(pattern, label, re.IGNORECASE)}
        if len(hashes) == 1:
            return hashes.pop()
        if hashes:
            how_many = "and several"
    name = " or ".join(names) or "of the file"
    raise ValueError(f"it contains {len(labelled_hashes)} hashes, {how_many} with the name {name}")


def _name_pattern(name: str) -> str:
    """Return a pattern for a name, which also finds it in a text with an unknown code page."""
    return "".join(re.escape(char) if char.isascii() else f"(?:{char}|{UNDECODED_BYTE})" for char in name)
