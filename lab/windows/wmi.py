# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The WMI classes of a host and their instances, independent of the protocol.

Names of classes and properties, and numbers of event types and drives: [V, their documentation].
"""

import string
from collections.abc import Callable
from dataclasses import dataclass
from datetime import UTC, datetime

from ..tables import sentence, table
from ..wording import wording
from . import failover
from .local_groups import local_groups
from .systems import TODAY
from .volumes import LOCAL_DISK, Reference, mount_points, volumes
lazy from .files import Entry
lazy from .host import Host

COMPACT_DISC = 5
ALIAS_SID = 4
EVENT_TYPES = {"error": 1, "warning": 2, "information": 3}
SEVERITIES = {"error": 3, "warning": 2, "information": 1}
STATES = {
    "running": "Running",
    "paused": "Paused",
    "stopped": "Stopped",
    "start_pending": "Start Pending",
    "stop_pending": "Stop Pending",
}
MODES = {"auto": "Auto", "manual": "Manual", "disabled": "Disabled", "boot": "Boot", "system": "System"}
#: States of a task [V, TaskScheduler]: ready, running.
TASK_READY = 3
TASK_RUNNING = 4
#: States of a node; 4294967295 is unknown [V, cluster API].
NODE_STATES = {failover.UP: 0, failover.DOWN: 1, failover.PAUSED: 2, failover.JOINING: 3}
#: Part of a node's status [V, CLUSTER_NODE_STATUS].
QUARANTINED = 2
#: Types and states of groups [V, CLUSGROUP_TYPE and CLUSTER_GROUP_STATE of the cluster API].
CORE_GROUP = 1
AVAILABLE_STORAGE = 2
ONLINE = 0
OFFLINE = 1


@dataclass(frozen=True)
class Moment:
    """A date of WMI."""

    at: float

    @property
    def cim(self) -> str:
        """The date in WMI's notation: ``20261122162100.500000+000``."""
        return datetime.fromtimestamp(self.at, tz=UTC).strftime("%Y%m%d%H%M%S.%f+000")


Value = str | int | bool | None | Moment | Reference | list[str]
Instance = dict[str, Value]


def in_words(instance: Instance) -> dict[str, str]:
    """Return an instance with all values as text, for conditions and for wmic."""
    return {name: _in_words(value) for name, value in instance.items()}


def _in_words(value: Value) -> str:
    if value is None:
        return ""
    if isinstance(value, Moment):
        return value.cim
    if isinstance(value, bool):
        return str(value).upper()
    if isinstance(value, list):
        return "{" + ",".join(f'"{each}"' for each in value) + "}" if value else ""
    return str(value)


def operating_system(host: Host) -> list[Instance]:
    """Return Win32_OperatingSystem."""
    system = table("products")["systems"][host.os]
    return [
        {
            "BuildNumber": str(system["build"]),
            "Caption": f"Microsoft {system['title'].removeprefix('Microsoft ')}",
            "CSDVersion": f"Service Pack {host.os_service_pack}" if host.os_service_pack else None,
            "CSName": host.computer_name,
            # Windows calculates its start from its clock, so a corrected clock moves it [R].
            "LastBootUpTime": Moment(host.boot_time + host.clock_skew),
            "LocalDateTime": Moment(host.now),
            "OSLanguage": {"it": 1040, "de": 1031}.get(host.language, 1033),
            "ServicePackMajorVersion": host.os_service_pack,
            "SystemDirectory": f"{host.system_root}\\system32",
            "Version": f"{system.get('kernel', system['version'])}.{system['build']}",
        }
    ]


def services(host: Host) -> list[Instance]:
    """Return Win32_Service; states and start types are not translated."""
    return [
        {
            "Caption": each.display,
            "DisplayName": each.display,
            "Name": each.name,
            "PathName": f"{host.system_root}\\system32\\{each.image}",
            "ProcessId": each.pid,
            "StartMode": MODES[each.start_type],
            "StartName": each.account,
            "State": STATES[each.state],
        }
        for each in host.services.values()
    ]


def processes(host: Host) -> list[Instance]:
    """Return Win32_Process."""
    return [
        {
            "Caption": each.image,
            "CommandLine": each.command or each.image,
            "CreationDate": Moment(each.started),
            "ExecutablePath": each.path or f"{host.system_root}\\system32\\{each.image}",
            "Name": each.image,
            "ProcessId": each.pid,
            "WorkingSetSize": each.memory,
        }
        for each in host.processes
    ]


def events(host: Host) -> list[Instance]:
    """Return Win32_NTLogEvent, the newest first [R]; each has the type as a number and as a translated word."""
    return [
        {
            "Category": event.category,
            "ComputerName": event.computer or host.computer_name,
            "EventCode": event.id,
            "EventIdentifier": event.id | SEVERITIES.get(event.kind, 0) << 30,
            "EventType": EVENT_TYPES.get(event.kind, 3),
            "InsertionStrings": list(event.strings),
            "Logfile": event.log,
            "Message": event.text,
            "RecordNumber": event.record,
            "SourceName": event.source,
            "TimeGenerated": Moment(int(event.time)),
            "TimeWritten": Moment(int(event.time)),
            "Type": wording(host.language, f"cscript.kind.{event.kind}"),
        }
        for event in reversed(host.events)
    ]


def drives(host: Host) -> list[Instance]:
    """Return Win32_LogicalDisk: the local drives, sizes in bytes, and an empty disc drive on modern servers [R]."""
    there = host.files.volumes
    found = [
        _drive(letter, LOCAL_DISK, "NTFS", max(there[letter].free_bytes, 0), there[letter].capacity)
        for letter in sorted(there)
    ]
    if host.os in TODAY:
        free = next(f"{letter}:" for letter in string.ascii_uppercase[3:] if f"{letter}:" not in there)
        found.append(_drive(free, COMPACT_DISC, None, None, None))
    return found


def _drive(letter: str, kind: int, system: str | None, free: int | None, size: int | None) -> Instance:
    return {
        "Caption": letter,
        "DeviceID": letter,
        "DriveType": kind,
        "FileSystem": system,
        "FreeSpace": free,
        "Name": letter,
        "Size": size,
        "VolumeName": "" if system else None,
    }


def groups(host: Host) -> list[Instance]:
    """Return Win32_Group: the local groups, by their names in the host's language."""
    name = host.computer_name
    return [
        {
            "Caption": f"{name}\\{group}",
            "Domain": name,
            "LocalAccount": True,
            "Name": group,
            "SID": identifier,
            "SIDType": ALIAS_SID,
            "Status": "OK",
        }
        for group, (identifier, unused) in sorted(local_groups(host).items())
    ]


def updates(host: Host) -> list[Instance]:
    """Return Win32_QuickFixEngineering: the installed updates of Windows; on Server 2003 those in the registry [V].

    The servicing stack answers it, so its programs run for a while afterwards [I, public CBS.log files].
    """
    for image in ("TrustedInstaller.exe", "TiWorker.exe") if host.os in TODAY else ():
        if all(each.image != image for each in host.processes):
            host.spawn(image, "NT AUTHORITY\\SYSTEM", duration=table("windows_updates")["worker_minutes"] * 60)
    # An update is listed before its restart [V, one recording on Windows 11: arkenoi/qubes-win-idd-driver].
    waiting = dict.fromkeys(host.more.waiting_hotfixes(), host.world.clock.now())
    days = {name: datetime.fromtimestamp(at, UTC) for name, at in (host.hotfix_times | waiting).items()}
    # 2/27/2020, or empty if the date is unknown [V, a recorded answer; the documentation of the class].
    dates = {name: f"{day.month}/{day.day}/{day.year}" for name, day in days.items()}
    listed = dict.fromkeys([*host.hotfixes, *waiting])
    return [{"CSName": host.computer_name, "HotFixID": each, "InstalledOn": dates.get(each, "")} for each in listed]


def file(path: str, entry: Entry) -> Instance:
    """Return the CIM_DataFile instance of a file. Each file has one, so only the requested ones are created."""
    return {
        "Extension": path.rpartition("\\")[2].rpartition(".")[2],
        "FileSize": entry.size,
        "LastModified": Moment(entry.modified),
        "Name": path.lower(),
        "Version": str(entry.tag["version"]) if entry.tag.get("version") else None,
    }


def scheduled_tasks(host: Host) -> list[Instance]:
    """Return MSFT_ScheduledTask."""
    return [
        {
            "State": TASK_RUNNING if each.status == "Running" else TASK_READY,
            "TaskName": each.name,
            "TaskPath": "\\",
        }
        for each in host.tasks.values()
    ]


def nodes(host: Host) -> list[Instance]:
    """Return MSCluster_Node, whose key is the name."""
    cluster = failover.asked_from(host)
    return [
        {
            "DynamicWeight": member.vote,
            "Id": str(member.number),
            "Name": member.host.computer_name,
            "NodeDrainStatus": 0,
            "NodeWeight": member.weight,
            "State": NODE_STATES[cluster.state(member.host)],
            "StatusInformation": QUARANTINED if member.quarantined else 0,
        }
        for member in cluster.members.values()
    ]


def cluster_groups(host: Host) -> list[Instance]:
    """Return MSCluster_ResourceGroup, whose key is the name: the core group, and the one for unused disks.

    Both are marked as core groups. The names are in the language of Windows [R].
    """
    cluster = failover.asked_from(host)
    core = cluster.core_owner
    first = next(iter(cluster.members.values())).host
    rows = [
        (AVAILABLE_STORAGE, "Available Storage", first, OFFLINE),
        (CORE_GROUP, sentence(host.language, "quorum_group"), core, ONLINE),
    ]
    return [
        {"GroupType": kind, "IsCore": True, "Name": name, "OwnerNode": owner.computer_name, "State": state}
        for kind, name, owner, state in rows
    ]


def clusters(host: Host) -> list[Instance]:
    """Return MSCluster_Cluster: the cluster that the host belongs to."""
    cluster = failover.asked_from(host)
    return [
        {
            "DynamicQuorumEnabled": 1,
            "Fqdn": f"{cluster.name}.{host.world.domain}",
            "Name": cluster.name,
            "WitnessDynamicWeight": cluster.witness_vote,
        }
    ]


Class = tuple[str, Callable[["Host"], list[Instance]]]
COMMON = "root/cimv2"
SCHEDULER = "root/microsoft/windows/taskscheduler"
CLUSTER = "root/mscluster"
#: Classes by namespace, both in lower case: the name as written, and the function that returns the instances.
CLASSES: dict[str, dict[str, Class]] = {
    COMMON: {
        name.lower(): (name, function)
        for name, function in (
            ("Win32_OperatingSystem", operating_system),
            ("Win32_Service", services),
            ("Win32_Process", processes),
            ("Win32_NTLogEvent", events),
            ("Win32_LogicalDisk", drives),
            ("Win32_Volume", volumes),
            ("Win32_MountPoint", mount_points),
            ("Win32_Group", groups),
            ("Win32_QuickFixEngineering", updates),
        )
    },
    SCHEDULER: {"msft_scheduledtask": ("MSFT_ScheduledTask", scheduled_tasks)},
    CLUSTER: {
        "mscluster_node": ("MSCluster_Node", nodes),
        "mscluster_resourcegroup": ("MSCluster_ResourceGroup", cluster_groups),
        "mscluster_cluster": ("MSCluster_Cluster", clusters),
    },
}
FILES = "cim_datafile"
