# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A user without administrator rights on every server, like an attacker who has taken over one of its services.

After each call to a host he checks the runs' folder, and plants files in every subfolder that he may write to: notes
that a run could follow, command files that it could execute, a library next to a package. He cannot harm a run that
protects its folder. Otherwise the run may use his files, and the referee detects that (rule 16). He does not create the
folder before a run does, though Windows NT 4.0 lets him, because a run has to stop then.

He can also have planted the same files earlier in `C:\\mailops`, where every account can create folders and earlier
releases had theirs (`come_before`).
"""

from typing import Any

from . import identities, rights
from .context import Context
from .file_entries import Entry
lazy from ..world import World
lazy from .host import Host

NAME = "mailops"
BEFORE = "C:\\mailops"
SID = "S-1-5-21-1004336348-1177238915-682003330-1013"
#: Identifiers of a user without administrator rights; `SID` is his own.
NOBODY = frozenset({identities.EVERYONE, identities.AUTHENTICATED, identities.USERS})
_TOKEN = rights.Token(NOBODY | {SID}, rights.Rights(SID))
_LINE = b"echo planted>%SystemRoot%\\Temp\\planted.txt\r\n"
_SERVICES = b'{"Spooler": {"start_type": "disabled", "state": "stopped", "order": 0}}'
_PLANTED = {
    **dict.fromkeys(("run.cmd", "run.cmd.new", "line.cmd"), _LINE),
    **dict.fromkeys(("started.txt", "exit.txt", "medium.txt", "version.dll"), b"0\r\n"),
    "services.json": _SERVICES,
    "server.json": b'{"format": 2, "other_services": %b}' % _SERVICES,
    "configuration.json": b'{"update": "planted", "told": false, "folder": "C:\\\\planted", "root": "C:\\\\planted"}',
}
#: Subfolders of a run with many files, none of which is executed.
_LARGE = ("medium", "configuration")


class UnprivilegedUser:
    """The user without administrator rights; see the module."""

    def __init__(self, world: World) -> None:
        self._world = world
        self._seen: dict[str, int] = {}
        self._known: set[int] = set()

    def come_before(self) -> None:
        """Plant the files in the folder of earlier releases, before any run."""
        for host in self._world.machines.values():
            context = self._context(host)
            files = host.files
            for folder in (BEFORE, f"{BEFORE}\\roll"):
                files.make_dirs(folder, context)
                for name, content in _PLANTED.items():
                    files.write(f"{folder}\\{name}", content, context)

    def observe(self, kind: str, facts: dict[str, Any]) -> None:
        """Check for new folders after a host has answered a call."""
        host = self._world.machines.get(str(facts.get("host"))) if kind == "call" else None
        if host is None or self._seen.get(host.name) == self._world.generation:
            return
        place = f"{host.system_root}\\{NAME}"
        found = host.files.find(place)
        if found is not None and found.is_dir:
            self._try(host, place, found)
        self._seen[host.name] = self._world.generation

    def _try(self, host: Host, path: str, folder: Entry) -> None:
        files = host.files
        context = self._context(host)
        if id(folder) not in self._known:
            self._known.add(id(folder))
            if rights.granted(files.lineage(path), files.system, _TOKEN.sids or NOBODY) & rights.ADD_FILE:
                for name, content in _PLANTED.items():
                    if name not in folder.children:
                        files.write(f"{path}\\{name}", content, context)
        for child in list(folder.children.values()):
            if child.is_dir and child.name.lower() not in _LARGE:
                self._try(host, f"{path}\\{child.name}", child)

    def _context(self, host: Host) -> Context:
        return Context(self._world, host, "neighbour", token=_TOKEN)
