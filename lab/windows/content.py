# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The content of big files, which the model does not store.

A file without content (`Entry.content` is None) can still be read over the network. Its bytes are generated from its
seed, and its SHA-256 is that of these bytes, so that a client can compare what it has read.
"""

import hashlib
from collections.abc import Iterator
from functools import cache

from .program_head import head, version_of
lazy from ..world import World
lazy from .files import Entry

#: Size of the block, generated from the seed, that the content repeats. It begins like a program (MZ).
BLOCK = 65536
#: Kind of a package -> the tag of its program, which is otherwise "hotfix".
_PARTS = {"service_pack": "archive", "cumulative_update": "setup"}


@cache
def _block(seed: str) -> bytes:
    digest = hashlib.sha256(seed.encode()).digest()
    return b"MZ" + hashlib.shake_256(digest).digest(BLOCK - 2)


@cache
def sha256(seed: str, size: int, version: str = "") -> str:
    """Return the SHA-256 of the content for a seed, a size and a program's version."""
    digest = hashlib.sha256()
    for block in blocks(seed, size, version):
        digest.update(block)
    return digest.hexdigest()


def blocks(seed: str, size: int, version: str = "") -> Iterator[bytes]:
    """Yield the content for a seed, a size and a program's version."""
    for place in range(0, size, BLOCK):
        yield _generated(seed, size, version, place, BLOCK)


def _generated(seed: str, size: int, version: str, offset: int, count: int) -> bytes:
    """Return a part of the generated content. If there is a version, the content begins with a program's header."""
    count = max(0, min(count, size - offset))
    if not count:
        return b""
    block = _block(seed)
    start = offset % BLOCK
    if start + count <= BLOCK:
        whole = block[start : start + count]
    else:
        whole = (block[start:] + block * ((count + start) // BLOCK))[:count]
    first = head(version) if version else b""
    if offset < len(first) <= size:
        kept = first[offset : offset + count]
        whole = kept + whole[len(kept) :]
    return whole


def part(entry: Entry, offset: int, count: int) -> bytes:
    """Return a part of a file's content, which is empty beyond its end."""
    if entry.content is not None:
        return bytes(memoryview(entry.content)[offset : offset + count])
    return _generated(entry.seed, entry.virtual_size, str(entry.tag.get("version", "")), offset, count)


def recognise(world: World, entry: Entry) -> None:
    """Turn a file from the network into the program that it is, if it is a copy of an update package.

    A program with the name and the build of a security update's .exe is that update, whatever else it contains. Any
    other program keeps its version.
    """
    if entry.content is None:
        return
    if version := version_of(entry.content):
        entry.tag = {"version": version}

    digest = ""
    for key in world.packages.keys:
        package = world.packages.described(key)
        named = entry.name.lower().startswith(package["file"].lower())
        if named and package.get("form") == "security_update" and package["build"] == version:
            entry.tag |= {"package": key, "part": "hotfix"}
            return
        if package["size"] != len(entry.content):
            continue

        digest = digest or hashlib.sha256(entry.content).hexdigest()
        if world.packages.package(key)["sha256"] == digest:
            entry.content = None
            entry.virtual_size = package["size"]
            entry.virtual_sha256 = package.get("sha256", "")
            entry.seed = package["seed"]
            entry.tag = {"package": key, "part": _PARTS.get(package["kind"], "hotfix")}
            return
