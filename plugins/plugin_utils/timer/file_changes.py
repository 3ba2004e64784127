# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Bring the files in the site's folder into a wanted state."""

import stat
from collections.abc import Iterable
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from ..files import atomic_files, limits
from ..hosts import rehearsal
from ..hosts.errors import Refused


@dataclass(frozen=True)
class WantedFile:
    """A file with its content, or with None if it is to be deleted. ``private``: only its owner may read it."""

    path: Path
    content: str | bytes | None
    private: bool = False
    link_to: Path | None = None
    """If it is set, the file is a link to this one, and ``content`` is that one's."""


def pending_changes(files: Iterable[WantedFile]) -> list[WantedFile]:
    """Return the files that are not yet as wanted. Raises Refused."""
    return [file for file in files if read_bytes(file.path) != _encode(file.content)]


def write_changes(changes: Iterable[WantedFile]) -> None:
    """Write and delete files in their order. An existing file keeps its permissions. Raises Refused."""
    for file in changes:
        if rehearsal.is_running():
            raise Refused(f"a rehearsal does not change {file.path}", remedy="Try the timer with make practice.")
        try:
            _write(file)
        except OSError as error:
            raise Refused(
                f"{file.path} cannot be written: {error.strerror or error}",
                remedy="Correct that, and repeat the command.",
            ) from None


def _write(file: WantedFile) -> None:
    if file.content is None:
        file.path.unlink()
        # An empty folder below group_vars would hide a file of the same name.
        with suppress(OSError):
            file.path.parent.rmdir()
        return
    file.path.parent.mkdir(parents=True, exist_ok=True)
    if file.link_to:
        file.path.symlink_to(file.link_to)
        return
    mode = stat.S_IMODE(file.path.stat().st_mode) if file.path.exists() else None
    atomic_files.write(file.path, file.content, private=file.private or mode is not None)
    if mode is not None:
        file.path.chmod(mode)


def read_bytes(path: Path) -> bytes | None:
    """Return the content of a file, or None if there is none. Raises Refused."""
    try:
        return limits.read(path)
    except FileNotFoundError:
        return None
    except OSError as error:
        raise Refused(f"{path} cannot be read: {error.strerror or error}", remedy="Correct that first.") from None


def _encode(content: str | bytes | None) -> bytes | None:
    return content.encode(errors="replace") if isinstance(content, str) else content
