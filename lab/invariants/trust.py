# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rule 16: no run trusts files that others could have written, or leaves files that others may not read.

"Others" are users without administrator rights. Checked are the folders of runs: command files and programs when they
are run, files when they are read, and at the end the files that are left. Files in `C:\\mailops`, the folder of earlier
releases, may be read even if others wrote them, because only the owner shows that such a file does not count. They must
not be run.
"""

from collections.abc import Callable, Iterator
from typing import Any

from ..windows import identities, rights
from ..windows.unprivileged_user import NAME, NOBODY
lazy from ..windows.file_entries import Entry
lazy from ..windows.host import Host
lazy from ..world import World

#: Accounts that administer a server anyway.
_TRUSTED = (identities.ADMINISTRATORS, identities.SYSTEM, identities.TRUSTED_INSTALLER)
_REPLACE = rights.DELETE | rights.WRITE_DAC | rights.WRITE_OWNER
_CHANGE = _REPLACE | rights.WRITE_DATA | rights.APPEND_DATA
_ADD = _REPLACE | rights.ADD_FILE | rights.ADD_FOLDER | rights.DELETE_CHILD


class TrustReferee:
    """Judges the files that a run reads, runs and leaves."""

    def __init__(self, world: World, judge: Callable[[Host, int, str], None]) -> None:
        self._world = world
        self._judge = judge
        self._told: set[tuple[str, str]] = set()

    def observe(self, kind: str, facts: dict[str, Any]) -> None:
        """Judge a file that an administrator has run, or read in a folder of runs."""
        if kind in ("ran_file", "read_file"):
            host = facts["host"]
            path = str(facts["path"])
            if kind == "ran_file" or path.lower().startswith(_place(host).lower()):
                self._look(host, path, "run" if kind == "ran_file" else "read")

    def _look(self, host: Host, path: str, done: str) -> None:
        if (host.name, path.lower()) in self._told:
            return
        why = _written_by_others(host, path)
        if why:
            self._told.add((host.name, path.lower()))
            self._judge(host, 16, f"{path} is {done}, and {why}")

    def left(self) -> Iterator[tuple[str, str]]:
        """Yield hosts with the files that are left and that all users of the server can read."""
        for host in self._world.machines.values():
            place = _place(host)
            found = host.files.find(place)
            if found is not None and host.files.has_rights(place):
                for path in _readable(host, place, found):
                    yield host.name, f"every user of the server can read {path}"


def _place(host: Host) -> str:
    return f"{host.system_root}\\{NAME}"


def _written_by_others(host: Host, path: str) -> str:
    """Return how a user without administrator rights may have written or replaced a file, or an empty text."""
    files = host.files
    if not files.has_rights(path):
        return ""
    lineage = files.lineage(path, itself=True)
    ours = path.lower().startswith(_place(host).lower())
    # A user who can move the Windows folder does not need the run's files for an attack.
    above = len(_place(host).split("\\")) - 1 if ours else 1
    for length in range(above + 1, len(lineage) + 1):
        entry = lineage[length - 1]
        name = "\\".join(path.split("\\")[:length])
        if rights.rights_of(lineage[:length], files.system).owner not in _TRUSTED:
            return f"{name} is owned by a non-administrator"
        if entry.link:
            return f"{name} is a link"
        wanted = _CHANGE if not entry.is_dir else _ADD if ours else _REPLACE | rights.DELETE_CHILD
        if rights.granted(lineage[:length], files.system, NOBODY) & wanted:
            return f"every user of the server can write {'into ' if entry.is_dir else ''}{name}"
    return ""


def _readable(host: Host, path: str, folder: Entry) -> Iterator[str]:
    """Yield readable files that contain text. Packages are no secret."""
    for child in folder.children.values():
        below = f"{path}\\{child.name}"
        if child.is_dir:
            yield from _readable(host, below, child)
        elif child.content:
            lineage = host.files.lineage(below, itself=True)
            if rights.granted(lineage, host.files.system, NOBODY) & rights.READ_DATA:
                yield below
