# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Properties of a host by WMI classes. Nothing here writes.

Names of classes and properties, and the words of State and StartMode, are the same in every language [V, Microsoft's
documentation of the classes].
"""

from ...console import eventlog, machine
from ...console.files import version_of
from ...errors import Unreadable
from ...models import Event, Mounted, Service
from ...rights import ADMINISTRATORS
from ...typed_fields import readable
from ...wmi_fields import event_of, fields, services_of
from .client import Wmi
from .requests import literal

_SERVICE = "SELECT DisplayName, Name, StartMode, State FROM Win32_Service"


def date(wmi: Wmi, name: str) -> float:
    """Return a date of Win32_OperatingSystem (``LastBootUpTime``, ``LocalDateTime``) as epoch seconds."""
    rows = wmi.read(f"SELECT {name} FROM Win32_OperatingSystem")
    if not rows:
        raise Unreadable(
            f"WMI on {wmi.host} returns nothing about Windows (Win32_OperatingSystem)",
            remedy="restart the Winmgmt service on the host",
        )
    epoch: float = rows[0][name]
    return epoch


def services(wmi: Wmi, condition: str = "") -> tuple[dict[str, Service], list[str]]:
    """Return the services that meet a condition, or all, and the names of those in an unknown state.

    With a condition there is no wait for slow responses, because the caller can use sc.exe instead.
    """
    wql = f"{_SERVICE} WHERE {condition}" if condition else _SERVICE
    return services_of(wmi.read(wql, has_fallback=bool(condition)))


def processes(wmi: Wmi) -> list[tuple[str, int]]:
    """Return image name and process id of every process."""
    rows = wmi.read("SELECT Name, ProcessId FROM Win32_Process")
    return readable(rows, lambda row: (row["Name"], row["ProcessId"]))


def command_lines(wmi: Wmi, image: str) -> dict[int, str]:
    """Return the known command lines of the processes of this image, by their ids."""
    rows = wmi.read(f"SELECT CommandLine, Name, ProcessId FROM Win32_Process WHERE Name={literal(image)}")
    return dict(readable(rows, lambda row: (row["ProcessId"], row.value("CommandLine", ""))))


def process_owner(wmi: Wmi, process: int) -> str:
    """Return the identifier of the account that a process runs as, or empty if it has ended."""
    answer = wmi.call("Win32_Process", "GetOwnerSid", {}, keys={"Handle": str(process)})
    return str(answer.value("Sid", ""))


def program_path(wmi: Wmi, process: int) -> str | None:
    """Return the path of a process's program, or None if it is unknown."""
    rows = wmi.read(f"SELECT ExecutablePath, Name, ProcessId FROM Win32_Process WHERE ProcessId={process}")
    return rows[0].value("ExecutablePath") if rows else None


def free_space(wmi: Wmi, drive: str) -> int | None:
    """Return the free bytes of a drive, or None if there is no such drive, or no disk in it."""
    device_id = literal(machine.drive_of(drive))
    rows = wmi.read(f"SELECT DeviceID, FreeSpace FROM Win32_LogicalDisk WHERE DeviceID={device_id}")
    return machine.space_of(rows, drive)


def mount_points(wmi: Wmi) -> list[Mounted]:
    """Return the mount points of volumes. Recovery partitions and others without a letter or folder have none."""
    volumes = wmi.read("SELECT DeviceID, FreeSpace, Capacity FROM Win32_Volume")
    space = {row["DeviceID"]: (row.value("FreeSpace"), row.value("Capacity")) for row in volumes}
    points = wmi.read("SELECT * FROM Win32_MountPoint")
    return readable(
        points,
        lambda row: Mounted(row["Directory"].rstrip("\\"), row["Volume"], *space.get(row["Volume"], (None, None))),
    )


def counters(wmi: Wmi, class_: str, instance: str) -> dict[str, int] | None:
    """Return the performance counters of an instance, without those that this release of the program lacks.

    Returns None if there is no instance of that name, for example while its program does not run.
    """
    rows = wmi.read(f"SELECT * FROM {class_} WHERE Name={literal(instance)}")
    if not rows:
        return None
    values = {name: rows[0][name] for name, kind in fields()[class_].items() if kind.startswith("number")}
    return {name: value for name, value in values.items() if value is not None}


def file_version(wmi: Wmi, path: str) -> str | None:
    """Return the version of a program file. Without the whole path as condition WMI would search the disk."""
    rows = wmi.read(f"SELECT Name, Version FROM CIM_DataFile WHERE Name={literal(path)}")
    return version_of(rows[0]["Version"] or "") if rows else None


def administrators(wmi: Wmi) -> str | None:
    """Return the name of the local group of administrators."""
    condition = f"LocalAccount=TRUE AND SID={literal(ADMINISTRATORS)}"
    rows = wmi.read(f"SELECT Name FROM Win32_Group WHERE {condition}")
    return rows[0]["Name"] if rows else None


def updates(wmi: Wmi) -> dict[str, str]:
    """Return the installed updates of Windows: KB number -> ``InstalledOn`` as it is [V, Win32_QuickFixEngineering]."""
    rows = wmi.read("SELECT HotFixID, InstalledOn FROM Win32_QuickFixEngineering")
    # A later release of an update, such as KB925902-v2, counts under its number.
    dates = {row["HotFixID"].upper().partition("-V")[0]: str(row["InstalledOn"] or "") for row in rows}
    return {name: text for name, text in dates.items() if name.startswith("KB")}


def events(wmi: Wmi, condition: str) -> list[Event]:
    """Return the entries of a classic event log that meet a condition."""
    properties = ", ".join(eventlog.FIELDS)
    rows = wmi.read(f"SELECT {properties} FROM Win32_NTLogEvent WHERE {condition}", slow=True)
    return readable(rows, event_of)
