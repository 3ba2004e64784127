# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Limits of the files that the lab reads: size, number of parts, and levels."""

import errno
import json
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import yaml

LEVELS = 64
_TOO_DEEP = f"is nested too deeply; expected at most {LEVELS} levels"
_MB = 1 << 20


@dataclass(frozen=True)
class Limit:
    """Largest file of a kind. `parts` are its keys and values."""

    what: str
    megabytes: int
    parts: int


ESTATE = Limit("an estate or a list of faults", 4, 250_000)
CAPTURE = Limit("a capture", 32, 1_000_000)
RESULT = Limit("a JSON file", 64, 4_000_000)


class OverLimit(Exception):
    """A YAML text has too many parts or levels. `line` counts from 1."""

    def __init__(self, mark: Any, text: str) -> None:
        super().__init__(text)
        self.line = mark.line + 1 if mark else 1


def read_bytes(path: Path, limit: Limit) -> bytes:
    """Return the content of a file. Raises OSError, also if it is too large."""
    content = bytearray()
    with path.open("rb") as file:
        while piece := file.read(_MB):
            content += piece
            if len(content) > limit.megabytes * _MB:
                text = f"it is larger than {limit.megabytes} MB, the limit for {limit.what}"
                raise OSError(errno.EFBIG, text, str(path))
    return bytes(content)


def read_object(path: Path) -> dict[str, Any]:
    """Return the JSON object in a file. Raises OSError, also for any other content."""
    content = read_bytes(path, RESULT)
    try:
        found = json.loads(content) if sum(map(content.count, b"[{,:")) <= RESULT.parts else None
    except ValueError, RecursionError:
        found = None
    if not isinstance(found, dict):
        raise OSError(errno.EINVAL, f"expected a JSON object with at most {RESULT.parts:,} keys and values", str(path))
    return found


def _parse(text: str, loader: Any) -> Iterator[yaml.Event]:
    try:
        yield from yaml.parse(text, loader)
    except yaml.MarkedYAMLError as error:
        # The parser in C reads ahead, and may reach its own limit first.
        if error.problem == "exceeded maximum nesting depth":
            raise OverLimit(error.problem_mark, _TOO_DEEP) from error
        raise


def measure(text: str, loader: Any, limit: Limit) -> None:
    """Check a YAML text before anything is built of it. Raises OverLimit, and YAMLError.

    An alias counts as all that it stands for, and each hundred characters of a text as one more part.
    """
    parts = 0
    named: dict[str, tuple[int, int]] = {}
    # For each list or mapping that has not ended: its anchor, the parts before it, and the deepest level in it.
    around: list[list[Any]] = []

    for event in _parse(text, loader):
        deepest = len(around)
        if isinstance(event, yaml.CollectionEndEvent):
            anchor, before, deepest = around.pop()
            named[anchor] = parts - before, deepest - len(around)
        elif isinstance(event, yaml.AliasEvent):
            if any(event.anchor == each[0] for each in around):
                raise OverLimit(event.start_mark, "contains itself; expected a structure without circular aliases")
            more, levels = named.get(event.anchor or "", (1, 0))
            parts = parts + more
            deepest = deepest + levels
        elif isinstance(event, yaml.ScalarEvent):
            named[event.anchor or ""] = 1 + len(event.value) // 100, 0
            parts += named[event.anchor or ""][0]
        elif isinstance(event, yaml.CollectionStartEvent):
            around.append([event.anchor, parts, deepest])
            parts += 1

        if around:
            around[-1][2] = max(around[-1][2], deepest)
        if deepest > LEVELS:
            raise OverLimit(event.start_mark, _TOO_DEEP)
        if parts > limit.parts:
            most = f"{limit.parts:,} keys and values"
            raise OverLimit(event.start_mark, f"is too large; expected at most {most}, with aliases expanded")
