# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The host's files as seen by one process, with its current directory, its credentials, and patterns."""

import fnmatch
import re
from collections.abc import Iterable
from contextlib import AbstractContextManager
from datetime import UTC, datetime

from ..errors import Win32Error
from ..windows.scratch import is_of_runs
lazy from ..windows.files import Entry
lazy from ..world import Context


class Disk:
    """Access to files by paths as typed; errors are Win32Error."""

    def __init__(self, context: Context) -> None:
        self.context = context
        self._files = context.host.files

    def resolve(self, path: str) -> str:
        """Return the full path. Raises Win32Error 123 if a name has invalid characters."""
        return self._files.absolute(path, self.context)

    def resolve_pattern(self, path: str) -> str:
        """Return the full path; its last part can be a pattern."""
        parent, mask = split_last(path)
        if "*" in mask or "?" in mask:
            return self.resolve(parent or ".").rstrip("\\") + "\\" + mask
        return self.resolve(path)

    def holding(self, paths: Iterable[str]) -> AbstractContextManager[None]:
        """Hold files open for writing within the block; full paths."""
        return self._files.holding(paths)

    def entry(self, path: str) -> Entry:
        """Return the file or directory. Raises Win32Error (2, 3, 5, 53, 67, 1326 ...)."""
        return self._files.entry(path, self.context)

    def find(self, path: str, *, itself: bool = False) -> Entry | None:
        """Return the file or directory, or None. `itself`: return a link instead of its target."""
        try:
            return self._files.find(path, self.context, itself=itself)
        except Win32Error:
            return None

    def exists(self, path: str) -> bool:
        """Return whether a file or directory exists."""
        return self.find(path) is not None

    def is_dir(self, path: str) -> bool:
        """Return whether a path is a directory."""
        found = self.find(path)
        return found is not None and found.is_dir

    def is_file(self, path: str) -> bool:
        """Return whether a path is a file."""
        found = self.find(path)
        return found is not None and not found.is_dir

    def entries(self, path: str) -> list[Entry]:
        """Return the entries of a directory, by name."""
        return self._files.entries(path, self.context)

    def glob(self, pattern: str) -> list[str]:
        """Return the names that match a pattern in the last part of a path, or none if the directory is missing."""
        parent, mask = split_last(pattern)
        if "*" not in mask and "?" not in mask:
            found = self.find(pattern)
            return [found.name or mask] if found else []
        try:
            names = [entry.name for entry in self.entries(parent or ".") if not entry.hidden]
        except Win32Error:
            return []
        return [name for name in names if matches(name, mask)]

    def matches(self, pattern: str) -> bool:
        """Return whether a path or at least one match of a pattern exists (``if exist``)."""
        if "*" in pattern or "?" in pattern:
            return bool(self.glob(pattern))
        if pattern.lower() == "nul" or pattern.lower().endswith("\\nul"):
            return pattern.lower() == "nul" or self.is_dir(pattern[:-4] or "\\")
        found = self.find(pattern)
        # A path with a backslash at its end can only be a directory.
        return found is not None and (found.is_dir or not pattern.endswith(("\\", "/")))

    def read(self, path: str) -> bytes:
        """Return the content of a file."""
        self.told(path, "read_file")
        return self._files.read(path, self.context)

    def told(self, path: str, what: str) -> None:
        """Notify the observers that an administrator reads or runs a file in a folder of runs."""
        if is_of_runs(path) and self.context.token.sids is None:
            self.context.world.emit(what, host=self.context.host, path=self.resolve(path))

    def write(self, path: str, data: bytes) -> None:
        """Write a new file, or replace one."""
        self._files.write(path, data, self.context)

    def append(self, path: str, data: bytes) -> None:
        """Append to a file."""
        self._files.append(path, data, self.context)

    def copy(self, source: str, target: str) -> None:
        """Copy a file without taking simulated time."""
        self._files.copy(source, target, self.context)

    def write_part(self, target: str, size: int) -> None:
        """Write the first ``size`` bytes of a file that is still being copied."""
        self._files.write_virtual(target, size, context=self.context)

    def delete(self, path: str) -> None:
        """Delete a file."""
        self._files.delete(path, self.context)

    def check_scanner(self, path: str) -> None:
        """Raise Win32Error 32 while a virus scanner holds the file."""
        self._files.check_scanner(path, self.context)

    def remove_dir(self, path: str, *, tree: bool) -> None:
        """Remove a directory."""
        self._files.remove_dir(path, tree, self.context)

    def rename(self, path: str, target: str) -> None:
        """Rename or move a file or directory."""
        self._files.rename(path, target, self.context)

    def make_dir(self, path: str) -> None:
        """Create a directory and its missing parents."""
        self._files.make_dir(path, self.context)

    def free_bytes(self, path: str) -> int:
        """Return the free space of the drive."""
        return self._files.free_bytes(path, self.context)

    def modify(self, value: str, letters: str) -> str:
        """Return the parts and properties of a file that ``%~fI`` and similar forms ask for ([V] ``for /?``)."""
        plain = value[1:-1] if len(value) > 1 and value[0] == value[-1] == '"' else value.lstrip('"')
        if not letters:
            return plain
        try:
            full = self.resolve(plain) if plain else self.context.cwd
        except Win32Error:
            full = plain

        found = self.find(full, itself=True) if plain else None
        folder, name = split_last(full)
        stem, dot, extension = name.rpartition(".")
        if not dot:
            stem = name
            extension = ""

        drive = full[:2] if full[1:2] == ":" else ""
        parts: list[str] = []
        if "a" in letters:
            parts.append(attributes(found) if found else "")

        if "t" in letters:
            parts.append(stamp(found.modified) if found else "")
        if "z" in letters:
            parts.append(str(found.size) if found else "")

        path = ""
        if "f" in letters:
            path = full
        else:
            path += drive if "d" in letters else ""
            path += folder[len(drive) :] if "p" in letters else ""
            path += stem if "n" in letters else ""
            path += dot + extension if "x" in letters else ""

        return " ".join(part for part in [*parts, path] if part)


def attributes(entry: Entry) -> str:
    """Return attributes as ``%~aI`` shows them, each in its column of nine: ``drahscotl`` [V, captured for each]."""
    kind = "d--" if entry.is_dir else "--a"
    return f"{kind}{'hs' if entry.hidden else '--'}---{'l' if entry.link else '-'}"


def split_last(path: str) -> tuple[str, str]:
    """Split a path after the last backslash, or else after the drive's colon."""
    path = path.replace("/", "\\")
    cut = path.rfind("\\") + 1
    if not cut and path[1:2] == ":":
        cut = 2
    return path[:cut], path[cut:]


def matches(name: str, mask: str) -> bool:
    """Return whether a name matches a pattern; ``*.*`` matches every name, even without a dot."""
    mask = mask.lower()
    if mask == "*.*":
        return True
    if mask.endswith(".*") and "." not in name:
        mask = mask[:-2]
    expression = re.sub(r"\[", "[[]", mask)
    return fnmatch.fnmatchcase(name.lower(), expression)


def stamp(moment: float) -> str:
    """Return a time as ``dir`` shows it with US settings: ``11/22/2026  04:05 PM``."""
    return datetime.fromtimestamp(moment, tz=UTC).strftime("%m/%d/%Y  %I:%M %p")
