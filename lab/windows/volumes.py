# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The volumes of a host, with or without a letter, and their mount points.

Names of classes and properties: [V, Microsoft's documentation of Win32_Volume and Win32_MountPoint]. A volume with a
letter is also mounted in the root of its drive [V, published scripts that leave these out].
"""

import re
import uuid
from collections.abc import Iterable, Iterator
from dataclasses import dataclass

from ..tables import table
from .file_entries import Volume
lazy from .host import Host
lazy from .wmi import Instance

MEGABYTE = 2**20
LOCAL_DISK = 3
#: Microsoft's layout for databases whose disks are replaced by spare ones [V, its page on AutoReseed]: each volume is
#: mounted in a folder of its own, and in one for each of its databases; four databases share a volume [V, the same].
VOLUMES = r"C:\ExchangeVolumes"
DATABASES = r"C:\ExchangeDatabases"
TOGETHER = 4
_NOT_IN_NAMES = re.compile(r'[<>:"/\\|?*]')


@dataclass(frozen=True)
class Reference:
    """A property that refers to an instance, by the single key of its class."""

    class_: str
    key: str
    value: str

    def __str__(self) -> str:
        """Return the object path in WMI's notation."""
        written = self.value.replace("\\", "\\\\")
        return f'{self.class_}.{self.key}="{written}"'


def add_partitions(host: Host) -> None:
    """Add the partitions without a letter that the setup of a modern Windows creates."""
    for row in table("windows_today")["partitions"]:
        name = host.files.mount(Volume(row["megabytes"] * MEGABYTE, format=row["format"], label=row["label"]))
        for path, size in row["files"].items():
            host.files.write_virtual(f"{name}\\{path}", size * MEGABYTE)


def add_database_volumes(host: Host, databases: Iterable[str]) -> None:
    """Add the volumes of a member of an availability group: those for its databases, and a spare one."""
    names = [_NOT_IN_NAMES.sub("-", name) for name in databases]
    for number, first in enumerate(range(0, len(names) + TOGETHER, TOGETHER), 1):
        folders = [rf"{DATABASES}\{name}" for name in names[first : first + TOGETHER]]
        volume = Volume(2**40, label=f"Volume{number}")
        host.files.mount(volume, rf"{VOLUMES}\Volume{number}", *dict.fromkeys(folders))


def volumes(host: Host) -> list[Instance]:
    """Return Win32_Volume. A volume is named after its first folder [R], or by its own name if it has none."""
    return [
        {
            "Capacity": volume.capacity,
            "Caption": places[0] if places else name,
            "DeviceID": name,
            "DriveLetter": places[0][:2] if places and len(places[0]) == len("C:\\") else None,
            "DriveType": LOCAL_DISK,
            "FileSystem": volume.format,
            "FreeSpace": max(volume.free_bytes, 0),
            "Label": volume.label,
            "Name": places[0] if places else name,
        }
        for name, volume, places in _all(host)
    ]


def mount_points(host: Host) -> list[Instance]:
    """Return Win32_MountPoint: each folder in which a volume is mounted, with that volume."""
    return [
        {
            "Directory": Reference("Win32_Directory", "Name", place if place[3:] == "" else place.rstrip("\\")),
            "Volume": Reference("Win32_Volume", "DeviceID", name),
        }
        for name, unused_volume, places in _all(host)
        for place in places
    ]


def _all(host: Host) -> Iterator[tuple[str, Volume, list[str]]]:
    """Yield each volume with its name and the folders in which it is mounted."""
    for letter, volume in sorted(host.files.volumes.items()):
        number = uuid.uuid5(uuid.NAMESPACE_DNS, f"{host.computer_name}/{letter}")
        yield f"\\\\?\\Volume{{{number}}}\\", volume, [f"{letter}\\"]
    for name, volume in host.files.unlettered.items():
        yield f"{name}\\", volume, [f"{folder}\\" for folder in volume.folders]
