# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""List what clients have left behind on the servers without Exchange, as the lab itself sees it.

Windows' own traces do not count: event logs, the profiles and services of users, and the folder of Windows Installer.
"""

from collections.abc import Iterator

from ..windows.environment import profiles_of
lazy from ..windows.file_entries import Entry
lazy from ..windows.host import Host
lazy from ..world import World

CHANNEL = "lab"
NOTHING = "left behind: nothing"


class Leftovers:
    """Compares these servers with how they were at the start."""

    def __init__(self, world: World) -> None:
        self._world = world
        self._before = {name: _things(host) for name, host in world.plain_hosts.items()}

    def note(self) -> None:
        """Write the differences of each server into the journal, once."""
        while self._before:
            name, before = self._before.popitem()
            now = _things(self._world.plain_hosts[name])
            changed = sorted(thing for thing in {*before, *now} if before.get(thing) != now.get(thing))
            text = f"left behind: {', '.join(changed)}" if changed else NOTHING
            self._world.journal.end(self._world.journal.begin(name, CHANNEL, text, counted=False), len(changed), False)


def _things(host: Host) -> dict[str, object]:
    services = [each for each in host.services.values() if not each.per_user]
    found: dict[str, object] = {f"service {each.name}": each.start_type for each in services}
    found |= {f"task {name}": True for name in host.tasks}
    found |= {f"process {each.image}": True for each in host.processes if each.logon == "batch"}
    found |= {f"registry key {path}": values for path, values in host.registry.written_keys()}
    for drive, volume in host.files.volumes.items():
        found |= _files(drive, volume.root, profiles_of(host).lower())
    found.pop(rf"file {host.system_root}\Installer", None)
    return found


def _files(path: str, folder: Entry, left_out: str) -> Iterator[tuple[str, object]]:
    for entry in folder.children.values():
        name = rf"{path}\{entry.name}"
        if name.lower() != left_out:
            yield f"file {name}", (entry.content, entry.virtual_size, entry.rights)
            yield from _files(name, entry, left_out)
