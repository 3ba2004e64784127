# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The parts of a drive (files, folders and links), and how a path is split."""

import hashlib
from collections.abc import Iterator
from dataclasses import dataclass, field
from functools import lru_cache
from typing import Any

from ..errors import Win32Error
from .content import sha256 as generated_sha256
from .rights import Rights

PATH_NOT_FOUND = 3
BAD_NETPATH = 53
INVALID_NAME = 123


@dataclass
class Entry:
    """A file or a directory. A virtual file has a size, but no content (`content` is None).

    The network reads content that is generated from `seed`. Its hash is that of this content, unless another one was
    given.
    """

    name: str
    is_dir: bool = False
    content: bytes | None = b""
    virtual_size: int = 0
    virtual_sha256: str = ""
    tag: dict[str, Any] = field(default_factory=dict)
    modified: float = 0.0
    seed: str = ""
    #: Owner and access list, or None if an administrator created the file and it inherits the rest.
    rights: Rights | None = None
    #: Target folder of a junction. The junction itself has no children.
    link: str = ""
    #: Hidden and system file, which is listed only on request.
    hidden: bool = False
    #: When the virus scanner closes the file, or None if it has not opened it since the file was written.
    scanned_until: float | None = None
    children: dict[str, Entry] = field(default_factory=dict)

    @property
    def size(self) -> int:
        """Size in bytes; 0 for a directory."""
        return self.virtual_size if self.content is None else len(self.content)

    @property
    def sha256(self) -> str:
        """SHA-256 of the content, in lower-case hexadecimal digits."""
        if self.content is not None:
            return hashlib.sha256(self.content).hexdigest()
        return self.virtual_sha256 or generated_sha256(self.seed, self.virtual_size, str(self.tag.get("version", "")))

    def walk(self) -> Iterator[Entry]:
        """Yield this entry and everything below it."""
        yield self
        for child in self.children.values():
            yield from child.walk()


@dataclass
class Volume:
    """A drive or the directory behind a share."""

    capacity: int = 36 * 2**30
    root: Entry = field(default_factory=lambda: Entry("", is_dir=True))
    #: File system. FAT has neither owners nor access lists.
    format: str = "NTFS"
    label: str = ""
    #: Folders where a volume without a letter is mounted.
    folders: tuple[str, ...] = ()
    #: Some program takes all space that becomes free.
    is_full: bool = False

    @property
    def free_bytes(self) -> int:
        """Free space in bytes."""
        if self.is_full:
            return 0
        return self.capacity - sum(entry.size for entry in self.root.walk())


@dataclass
class Share:
    """A directory that a server shares; `readers`: accounts that may read it, in capital letters."""

    server: str
    name: str
    volume: Volume
    folder: str = ""
    readers: set[str] = field(default_factory=set)
    writable: bool = False


@lru_cache(maxsize=4096)
def absolute_path(path: str, cwd: str) -> str:
    """Return the absolute form of a path, for a program whose current directory is `cwd`."""
    path = path.strip().strip('"').replace("/", "\\")
    if path.startswith("\\\\"):
        full = path
    elif path[1:2] == ":":
        same = cwd[:2].upper() == path[:2].upper()
        full = path if path[2:3] == "\\" else f"{cwd if same else path[:2]}\\{path[2:]}"
    elif path.startswith("\\"):
        full = cwd[:2] + path if cwd[1:2] == ":" else split_path(cwd)[0] + path
    else:
        full = f"{cwd}\\{path}"
    root, parts = split_path(full)
    return "\\".join([root, *parts]) if parts else root + "\\"


def split_path(path: str) -> tuple[str, list[str]]:
    """Split an absolute path into its root (`C:` or `\\\\server\\share`) and its parts; "." and ".." are resolved."""
    root, parts = _split(path)
    return root, list(parts)


@lru_cache(maxsize=4096)
def _split(path: str) -> tuple[str, tuple[str, ...]]:
    path = path.strip().strip('"').replace("/", "\\")
    if path.startswith("\\\\"):
        words = [word for word in path[2:].split("\\") if word]
        if len(words) < 2:
            raise Win32Error(BAD_NETPATH, path)
        root = f"\\\\{words[0]}\\{words[1]}"
        rest = words[2:]
    elif path[1:2] == ":":
        root = path[:2].upper()
        rest = path[2:].split("\\")
    else:
        raise Win32Error(PATH_NOT_FOUND, path)

    parts: list[str] = []
    for word in rest:
        if word == "..":
            del parts[-1:]
        elif word not in ("", "."):
            if any(char in word for char in '<>:"|?*'):
                raise Win32Error(INVALID_NAME, path)
            parts.append(word)

    return root, tuple(parts)
