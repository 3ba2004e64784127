# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Packages at their sources, checked without a connection to a share, which would be a change.

A network logon has no credentials for a second host, so a server cannot read a share before it has made a connection.
But the computer that offers the share can read its own files, and so can the control node.
"""

import hashlib
from collections.abc import Iterable, Sequence
from pathlib import Path

from ...files import limits
from ...files.package_inspection import find_world_writable
from ...formats.host import SourceFile
from ...formats.update import Update
from ...hosts.session import RegistryReading, Session
from ...updates.kinds import kind_of
from ...wording.servers import Server, same_server
from .package import source_path

SHARES_KEY = r"HKLM\SYSTEM\CurrentControlSet\Services\LanmanServer\Shares"
"""Key with a value for each share, whose lines are its parameters: ``Path=D:\\updates`` [R]."""
NAME_KEY = r"HKLM\SYSTEM\CurrentControlSet\Control\ComputerName\ComputerName"

Files = dict[str, SourceFile]
"""Packages by their paths in lower case."""


def packages_on_own_shares(
    session: Session,
    updates: Iterable[Update],
    registry: RegistryReading,
    *,
    hashes: bool = True,
) -> Files:
    """Return the packages on shares of this host, read as its own files. ``registry``: the contents of the two keys.

    ``hashes``: whether to compute them. For that, a channel that copies files reads the whole file.
    """
    this_server = Server(session.host, registry.key(NAME_KEY).value("ComputerName", ""))
    shares = {name.casefold(): lines for name, lines in registry.key(SHARES_KEY).known_fields().items()}

    files: Files = {}
    for update in updates:
        origin = source_path(update, None) or ""
        parts = origin[2:].split("\\") if origin.startswith("\\\\") else []
        if len(parts) < 3:
            continue

        server, share, *path_below_share = parts
        if not same_server(server, this_server):
            continue
        folder = _folder_of_share(shares.get(share.casefold(), []))
        if folder is None:
            continue

        path = "\\".join([folder.rstrip("\\"), *path_below_share])
        size = session.file_size(path)
        package = update["package"]
        has_right_size = size is not None and package["size"] in (None, size)
        needs_hash = hashes and has_right_size and package["verify"] == "sha256"
        files[origin.casefold()] = {"size": size, "sha256": session.file_hash(path, "sha256") if needs_hash else None}
    return files


def packages_on_control_node(updates: Iterable[Update]) -> Files:
    """Return the packages on the control node. For installation media, ``open`` is a file that any user can change."""
    files: Files = {}
    for update in updates:
        origin = source_path(update, None) or ""
        if not origin.startswith("/"):
            continue

        files[origin.casefold()] = {"size": None, "sha256": None}
        if kind_of(update).is_cumulative_update:
            # Its version is proved after it was copied. A given size is that of its Setup.exe.
            if Path(origin).exists():
                files[origin.casefold()]["size"] = update["package"]["size"] or Path(origin).stat().st_size
                if writable_file := find_world_writable(Path(origin)):
                    files[origin.casefold()]["open"] = str(writable_file)
            continue

        try:
            with limits.open_file(origin, limits.PACKAGE) as file:
                digest = hashlib.file_digest(file, "sha256").hexdigest()
                files[origin.casefold()] = {"size": file.tell(), "sha256": digest}
        except FileNotFoundError:
            continue
        except OSError as error:
            files[origin.casefold()] |= {"problem": error.strerror, "remedy": "Correct the file, or package.path."}
    return files


def _folder_of_share(parameters: Sequence[str]) -> str | None:
    """Return the folder of a share, from the lines of its value."""
    for line in parameters:
        if line.casefold().startswith("path="):
            return line.partition("=")[2] or None
    return None
