# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Limits of the files that are read on the control node. Every such file is opened here.

A file may be the wrong one, or somebody else's. docs/security.md refers to this file for the limits.
"""

import errno
import json
import os
import stat
from dataclasses import dataclass
from io import BufferedReader
from pathlib import Path
from typing import Any, BinaryIO

MB = 1 << 20
GB = 1 << 30


@dataclass(frozen=True)
class Limit:
    """Largest size of a kind of file, in bytes. ``what``: the kind, as messages name it."""

    what: str
    size: int

    def check(self, size: int, path: str | Path) -> None:
        """Raise OSError if a file of this size is too large."""
        if size > self.size:
            maximum = f"{self.size // GB} GB" if self.size >= GB else f"{self.size // MB} MB"
            raise OSError(errno.EFBIG, f"it is larger than {maximum}, the limit for {self.what}", str(path))


TEXT = Limit("a text file", 4 * MB)
"""For what people write: catalogue, inventory, custom tasks, hashes, certificates, configuration."""
RECORD = Limit("a plan or change record", 64 * MB)
PROGRAM = Limit("a setup program", 64 * MB)
GUIDE = Limit("a document of the Security Update Guide", 256 * MB)
"""That of November 2026 has 29 MB. They are read as a stream."""
SIGNED = Limit("a signed package", 4 * GB)
"""Programs and cabinets give the position of their signature in 32 bits."""
PACKAGE = Limit("a package or installation media", 16 * GB)

DEPTH = 64
"""Most levels of YAML and JSON. Python's own functions fail at some hundred."""
JSON_PARTS = 4_000_000
YAML_PARTS = 250_000
"""Most keys and values. Each takes a hundred bytes of memory, or more. A plan has some 3,000 for a server with ten
databases."""
MAX_UNPACK_RATIO = 200
"""A packed plan may grow to so many times its size."""
TOO_DEEP = f"nested too deeply: the limit is {DEPTH} levels"


def open_file(path: str | Path, limit: Limit, *, links: bool = True) -> BufferedReader:
    """Open a file. Raises OSError, also for a pipe, a device, a file that is too large, and a link unless ``links``."""
    # Without O_NONBLOCK, opening a pipe waits for a writer.
    extra_flags = os.O_NONBLOCK | os.O_NOCTTY | (0 if links else os.O_NOFOLLOW)
    try:
        file = open(path, "rb", opener=lambda name, flags: os.open(name, flags | extra_flags))  # noqa: SIM115  # returned
    except OSError as error:
        if error.errno == errno.ELOOP and not links:
            raise OSError(errno.ELOOP, "it is a link, where a file is expected", str(path)) from None
        raise
    try:
        status = os.fstat(file.fileno())
        if not stat.S_ISREG(status.st_mode) and str(path) != os.devnull:
            raise OSError(errno.EINVAL, "it is a pipe or a device, where a file is expected", str(path))
        limit.check(status.st_size, path)
    except OSError:
        file.close()
        raise
    return file


def read_all(file: BinaryIO, limit: Limit) -> bytes:
    """Return the content of an open file. Raises OSError if it has grown beyond the limit."""
    content = bytearray()
    while piece := file.read(MB):
        content += piece
        limit.check(len(content), file.name)
    return bytes(content)


def read(path: str | Path, limit: Limit = TEXT) -> bytes:
    """Return the content of a file. Raises OSError like ``open_file``."""
    with open_file(path, limit) as file:
        return read_all(file, limit)


def parse_json(text: str) -> Any:
    """Parse JSON. Raises ValueError, also if it has too many parts or levels."""
    # One of these characters comes before each key and value. They are counted before anything takes memory.
    if sum(map(text.count, "[{,:")) > JSON_PARTS:
        raise ValueError(f"it has more than {JSON_PARTS:,} keys and values, the limit for JSON")
    try:
        content = json.loads(text)
    except RecursionError:
        raise ValueError(f"it is {TOO_DEEP}") from None
    level = [content]
    for unused in range(DEPTH + 1):
        containers = (part for part in level if isinstance(part, dict | list))
        contents = (container.values() if isinstance(container, dict) else container for container in containers)
        level = [child for children in contents for child in children]
    if level:
        raise ValueError(f"it is {TOO_DEEP}")
    return content
