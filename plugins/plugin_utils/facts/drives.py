# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Free space on the volumes to which an update writes, or on which mail waits.

A volume may be mounted in a folder, and then the drive above it says nothing about its space. Volumes without a letter
and a folder, such as recovery partitions, are irrelevant.
"""

import re
from collections.abc import Mapping

from ..exchange.catalogue import modern_exchange
from ..exchange.servers.exchange_info import SETUP_KEY, WINDOWS_KEY, exchange_folder
from ..formats.host import Drive
from ..hosts.console.machine import drive_of
from ..hosts.errors import HostError, Refused, Unreachable
from ..hosts.models import Mounted
from ..hosts.session import RegistryReading, Session

_STAGING_DRIVE = "C:"
QUEUE_PATH_COMMAND = (
    f"""for /f "tokens=2*" %I in ('reg query "{modern_exchange.SETUP_KEY}" /v MsiInstallPath') do """
    '@findstr /i QueueDatabasePath "%JBin\\EdgeTransport.exe.config"'
)
"""The command that prints the configuration line with the path of the mail queue.

The queue may be on another drive [V, Microsoft's page on the location of the queue database]. Without a transport
service there is no output.
"""
_QUEUE_PATH = re.compile(r'value\s*=\s*"([^"]*)"', re.IGNORECASE)


def read_drives(session: Session) -> dict[str, Drive]:
    """Return the free bytes of the relevant volumes, each with its purposes, and its size if that is known."""
    return read_drives_with_registry(
        session, session.registry_read([WINDOWS_KEY, SETUP_KEY, modern_exchange.SETUP_KEY]), {}
    )


def read_drives_with_registry(
    session: Session, registry: RegistryReading | None, problems: dict[str, str]
) -> dict[str, Drive]:
    """Return what ``read_drives`` does, with a ``registry`` that was already read. It is None if that has failed.

    Unknown values are None, with the reason in ``problems``. Volumes are named by their drive (``C:``) or the folder in
    which they are mounted.
    """
    mounted = _mounted_volumes(session)
    drives: dict[str, Drive] = {}
    name_by_volume: dict[str, str] = {}
    for purpose, path in _paths_by_purpose(session, registry).items():
        try:
            drive = drive_of(path) if path else None
        except Refused:
            drive = None
        if not path or not drive:
            continue

        volume = _volume_of(path, mounted)
        # One volume may be mounted in several folders.
        name = name_by_volume.setdefault(volume.volume, volume.place) if volume else drive
        drives.setdefault(name, {"free": volume.free if volume else None, "for": []})["for"].append(purpose)
        if volume and volume.size:
            drives[name]["size"] = volume.size

    plain_drives = drives.keys() - name_by_volume.values()
    for name in plain_drives:
        try:
            drives[name]["free"] = session.free_space(name)
        except Unreachable:
            raise
        except HostError as error:
            problems["drives"] = error.message
    return drives


def _mounted_volumes(session: Session) -> dict[str, Mounted]:
    """Return the volumes by their mount points in lower case. The result is empty if the host only reports drives."""
    try:
        return {volume.place.casefold(): volume for volume in session.mount_points()}
    except Unreachable:
        raise
    except HostError as error:
        session.trace(f"only drives are reported, not volume mount points: {error}")
        return {}


def _volume_of(path: str, mounted: Mapping[str, Mounted]) -> Mounted | None:
    """Return the volume of a path: the one that is mounted in the nearest folder above it."""
    folder = path.replace("/", "\\").rstrip("\\").casefold()
    while folder and folder not in mounted:
        folder = folder.rpartition("\\")[0]
    return mounted.get(folder)


def _paths_by_purpose(session: Session, registry: RegistryReading | None) -> dict[str, str | None]:
    """Return the path for each purpose of a drive."""
    if registry is None:
        return {"packages": _STAGING_DRIVE}
    paths = {
        "system": registry.key(WINDOWS_KEY).value("SystemRoot"),
        "exchange": exchange_folder(registry),
        "packages": _STAGING_DRIVE,
    }
    if registry.key(modern_exchange.SETUP_KEY).exists:
        match = _QUEUE_PATH.search(session.run(QUEUE_PATH_COMMAND, changes=False).stdout)
        queue_path = match[1] if match else ""
        has_drive = queue_path[1:2] == ":"
        # A path without a drive is below Exchange's own folder.
        paths["queue"] = queue_path if has_drive else paths["exchange"]
    return paths
