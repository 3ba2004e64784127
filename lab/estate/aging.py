# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Give servers up to Exchange 2003 what years of use leave: updates, entries in their logs, cluster resources."""

import uuid
from typing import Any

from ..exchange.registry_views import SOFTWARE, number, text
from ..windows.cluster import Cluster, Resource
from ..windows.eventlog import FOREVER, Event, LogLimit, append_event, limit_log
from ..windows.host import Host
from ..windows.registry import Tree, Values

_DAY = 86400
#: The size and retention are those of a new Windows 2000 [V, Windows 2000 Registry Reference].
_USUAL_LOG = {"size_kb": 512, "retention_days": 7, "used_percent": 100, "days": 30}
#: The folder of the next service pack below Updates [R]. Windows NT 4.0 has only the key HotFix [R].
_UPDATE_FOLDERS = {"2000": "Windows 2000\\SP5", "server2003": "Windows Server 2003\\SP3"}
#: Below Updates, each update has the version of each of its files [V, KB 282784]. The names of the values: [R].
_FILE: Values = {
    "FileName": text("mshtml.dll"),
    "Version": text("6.0.3790.4324"),
    "BuildDate": text("Fri Mar 14 10:00:00 2008"),
    "BuildCheckSum": text("2f1c0a"),
    "Location": text("C:\\WINDOWS\\system32"),
}
_UNINSTALL = f"{SOFTWARE}\\Windows\\CurrentVersion\\Uninstall"
_FIRST_ARTICLE = 950000
_SETUP_LOG = "C:\\Exchange Server Setup Progress.log"
_SETUP_LINE = b"[14:02:11] Entering ScRunLDIFScript\r\n"
#: Keys below HKLM\Cluster -> their subkeys, and the values of each. The names are [R], the numbers are guesses.
_NETWORK_KEYS = {"Networks": (2, 6), "NetworkInterfaces": (4, 7), "ResourceTypes": (18, 5)}


def age_host(host: Host, settings: dict[str, Any]) -> None:
    """Add what the keys ``age`` and ``event_logs`` of a host describe."""
    age = settings.get("age") or {}
    tree = {f"{_UNINSTALL}\\Program{n}": {"DisplayName": text(f"Program {n}")} for n in range(age.get("programs", 0))}
    host.old_windows_updates = [f"KB{_FIRST_ARTICLE + index}" for index in range(age.get("windows_updates", 0))]
    for article in host.old_windows_updates:
        tree |= _windows_update(host, article, age.get("files_per_update", 5))
    for key, values in tree.items():
        for name, (kind, data) in values.items():
            host.registry.set(key, name, kind, data)

    if megabytes := age.get("setup_log_mb"):
        path = f"{host.exchange_drive}\\Exchange Server Setup.log" if host.product == "5.5" else _SETUP_LOG
        host.files.write(path, _SETUP_LINE * int(megabytes * 2**20 / len(_SETUP_LINE)))

    # The System log comes first, because it gets the event that the Application log is full.
    for log, written in sorted((settings.get("event_logs") or {}).items(), reverse=True):
        fill_log(host, log, **_USUAL_LOG | (written or {}))


def _windows_update(host: Host, article: str, files: int) -> Tree:
    """Return the keys of an update of Windows: below HotFix and Uninstall [R], and below Updates [V, KB 282784]."""
    tree: Tree = {
        f"{SOFTWARE}\\Windows NT\\CurrentVersion\\HotFix\\{article}": {"Installed": number(1)},
        f"{_UNINSTALL}\\{article}": {"DisplayName": text(article)},
    }
    if host.os not in _UPDATE_FOLDERS:
        return tree

    key = f"{SOFTWARE}\\Updates\\{_UPDATE_FOLDERS[host.os]}\\{article}"
    tree[key] = {
        "Description": text(f"Security Update for Windows ({article})"),
        "InstalledDate": text("3/14/2008"),
        "InstalledBy": text("SYSTEM"),
        "Type": text("Update"),
        "UninstallCommand": text(f"{host.system_root}\\$NtUninstall{article}$\\spuninst\\spuninst.exe"),
    }
    return tree | {f"{key}\\Filelist\\{index}": _FILE for index in range(files)}


def fill_log(host: Host, log: str, size_kb: int, retention_days: int | None, used_percent: float, days: float) -> None:
    """Give a log its limits, and fill it with the entries of a talkative program, evenly over these days.

    What the log already has is kept. The last entry is written by the rules, so that a full log is reported as such.
    """
    limit = LogLimit(size_kb * 1024, FOREVER if retention_days is None else retention_days * _DAY)
    count = int(limit.capacity * used_percent / 100) - sum(event.log == log for event in host.events)
    older = [_chatter(log, host.now - days * _DAY * (1 - index / count)) for index in range(count)]
    host.events[:] = sorted([*older, *host.events], key=lambda event: event.time)
    for record, event in enumerate((event for event in host.events if event.log == log), 1):
        event.record = record

    limit_log(host, log, limit)
    append_event(host, _chatter(log, host.now))


def _chatter(log: str, moment: float) -> Event:
    message = "The scan of a message has ended without a result that needs anybody's attention."
    return Event(moment, log, "MailScanner", 100, "information", message, [message])


def age_cluster(cluster: Cluster, settings: dict[str, Any]) -> None:
    """Add file shares to the core group until the cluster has the number of ``resources``."""
    group = next(iter(cluster.groups))
    for index in range(len(cluster.resources), settings.get("resources", 0)):
        name = f"Share {index}"
        private = {"ShareName": f"share{index}", "Path": f"Q:\\share{index}", "Remark": "", "MaxUsers": 100}
        guid = str(uuid.UUID(int=index))
        cluster.resources[name] = Resource(guid, name, "File Share", group, "online", list(cluster.nodes), [], private)


def _network_keys(host: Host) -> Tree:
    """Return the networks and the unused resource types of a cluster for which the estate gives ``resources``."""
    settings = (host.world.estate.get("clusters") or {}).get(host.cluster_name) or {}
    if "resources" not in settings or not host.service_running("ClusSvc"):
        return {}
    return {
        f"HKLM\\Cluster\\{key}\\{uuid.UUID(int=index)}": {f"Value{each}": text("text") for each in range(values)}
        for key, (subkeys, values) in _NETWORK_KEYS.items()
        for index in range(subkeys)
    }


NETWORK_VIEW = ("HKLM\\Cluster", _network_keys)
