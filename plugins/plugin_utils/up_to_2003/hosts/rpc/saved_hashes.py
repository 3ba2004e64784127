# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Saves the hash of a file that was read over SMB in a state file next to it, as a package has some hundred megabytes.

The state file also has the file's size and the time of its last change, which show whether the file was changed since.
A local administrator could forge both, and the state file as well. Therefore the state file only saves time, and is no
proof before a file is executed.
"""

import json
import re

from . import file_operations
lazy from .connection import ConnectedSession

SUFFIX = ".proof"


def save(session: ConnectedSession, path: str, digest: str) -> None:
    """Save the SHA-256 of a file in its current state."""
    if state := _size_and_time(session, path):
        size, written = state
        text = json.dumps({"sha256": digest, "size": size, "written": written}, sort_keys=True)
        file_operations.write(session, path + SUFFIX, [text])


def read_hash(session: ConnectedSession, path: str) -> str | None:
    """Return the saved SHA-256, or None if there is no state file or the file has changed since."""
    text = file_operations.read(session, path + SUFFIX)
    if text is None:
        return None
    try:
        saved = json.loads(text)
        digest = str(saved["sha256"])
        state = (saved["size"], saved["written"])
    except ValueError, TypeError, KeyError, RecursionError:
        # The state file is truncated, or is somebody else's file. The file has to be read.
        return None
    is_sha256 = re.fullmatch("[0-9a-f]{64}", digest) is not None
    return digest if is_sha256 and state == _size_and_time(session, path) else None


def stamp(session: ConnectedSession, path: str) -> str | None:
    """Return size and time of the last change of a file as text, or None if there is no such file."""
    state = _size_and_time(session, path)
    return None if state is None else f"{state[0]} {state[1]}"


def _size_and_time(session: ConnectedSession, path: str) -> tuple[int, float] | None:
    """Return size and time of the last change of a file, or None if there is no such file."""
    entry = file_operations.entry(session, path)
    return None if entry is None or entry.is_dir else (entry.size, entry.modified)
