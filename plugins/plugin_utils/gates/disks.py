# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The preflight check on free disk space."""

from collections.abc import Collection, Iterator, Mapping
from math import ceil

from ..formats.host import Drive
from ..formats.update import Update
from ..updates.kinds import kind_of
from ..updates.task_updates import WINDOWS_UPDATES
from ..wording.lists import join_names
from . import edge
from .model import FAILED, PASSED, WARNING, Finding, View, read_data
from .unread_facts import CHECK_MANUALLY, unread_fact_warning

MEGABYTE = 1024 * 1024
_PURPOSE_NAMES = {"system": "Windows", "exchange": "Exchange", "packages": "the packages", "queue": "the mail queue"}
"""The purposes of a drive, in the words of the report."""
_LEFT_BY_UPDATE_MB = 500
"""Megabytes that an update is assumed to leave on a drive, besides its package."""
_WINDOWS_UPDATES_MB = 5000
"""Megabytes for a month's Windows updates. A cumulative one of Server 2016 has more than 1,200 before it is unpacked
[V, rgl/packer-plugin-windows-update#15; the sum: U]."""
_MAKE_ROOM = "Free up space on the drive (old packages, logs of backed-up transactions, temporary files)."
USUAL_LOG_FOLDERS = (
    r"The usual causes are C:\inetpub\logs\LogFiles, and these folders of Exchange: Logging,"
    r" Bin\Search\Ceres\Diagnostics and TransportRoles\data\Temp\UnifiedContent. The run deletes nothing: logs are"
    " evidence after an attack, so move them elsewhere. Never delete the transaction logs of a database."
)
"""For Exchange 2013 and later [V, Microsoft's page unifiedcontent-folder-fills-up-drive; public cleanup scripts]."""


def disk_space(view: View) -> Iterator[Finding]:
    """Check that the drives to which the update writes have enough free space."""
    for host in view.hosts_to_update:
        drives = view.facts(host).get("drives")
        if not drives:
            yield unread_fact_warning(view, host, "drives", "the free disk space could not be read")
            continue

        too_full = []
        sufficient = []
        unreadable = []
        for drive, entry in sorted(drives.items()):
            free = entry["free"]
            required = _required_bytes(view, host, entry["for"], view.setting("disk_space"))
            if free is None:
                unreadable.append(drive)
            elif free < required:
                purposes = [_PURPOSE_NAMES[purpose] for purpose in entry["for"] if purpose in _PURPOSE_NAMES]
                too_full.append(
                    f"{drive} has {free // MEGABYTE} MB free, {ceil(required / MEGABYTE)} MB are needed"
                    f" for {join_names(purposes)}"
                )
            else:
                sufficient.append(f"{drive} {free // MEGABYTE} MB")

        if too_full:
            yield Finding(host, FAILED, "; ".join(too_full), _how_to_make_room(view, host))
        elif back_pressure := list(_back_pressure(view, host, drives)):
            yield from back_pressure
        elif unreadable:
            yield Finding(
                host, WARNING, f"the free space of {join_names(unreadable)} could not be read", CHECK_MANUALLY
            )
        else:
            yield Finding(host, PASSED, ", ".join(sufficient))


def _how_to_make_room(view: View, host: str) -> str:
    if view.is_modern(host) and not view.has_only_tools(host):
        return f"Free up space on the drive. {USUAL_LOG_FOLDERS}"
    return _MAKE_ROOM


def _back_pressure(view: View, host: str, drives: Mapping[str, Drive]) -> Iterator[Finding]:
    """Yield drives so full that transport refuses mail. Only a drive that the update may fill so far fails.

    If it is fuller already, the site has raised the limit, or the update makes nothing worse.
    """
    if not any("queue" in entry["for"] for entry in drives.values()) or view.has_only_tools(host):
        return

    limits: Mapping[str, int] = read_data("setup.yml")["back_pressure"]
    percent_limit = limits.get(view.product(host), limits["default"])
    for drive, entry in sorted(drives.items()):
        size = entry.get("size")
        free = entry["free"]
        if not size or free is None or {"queue", "exchange"}.isdisjoint(entry["for"]):
            continue

        percent_used = 100 - 100 * free / size
        missing_bytes = (
            size * (100 - percent_limit) // 100 + _required_bytes(view, host, entry["for"], _LEFT_BY_UPDATE_MB) - free
        )
        if missing_bytes > 0:
            yield Finding(
                host,
                FAILED if percent_used < percent_limit + 1 else WARNING,
                f"{drive} is {percent_used:.1f} % full, and the update needs more. By default transport refuses mail "
                f"from outside at {percent_limit} % (back pressure, 452 4.3.1): {ceil(missing_bytes / MEGABYTE)} MB "
                "are missing",
                f"{_how_to_make_room(view, host)} Get-ExchangeDiagnosticInfo -Process EdgeTransport -Component"
                " ResourceThrottling shows the server's limits; if you have raised them, override this check.",
            )


def _required_bytes(view: View, host: str, purposes: Collection[str], least_megabytes: int) -> int:
    """Return the bytes needed on a drive: the given minimum or what a setup needs, plus room for the packages."""
    megabytes = least_megabytes
    if view.is_modern(host) and any(kind_of(update).is_cumulative_update for update in view.chain(host)):
        setup_megabytes: Mapping[str, int] = read_data("setup.yml")["space"]
        megabytes = max(megabytes, sum(setup_megabytes.get(purpose, 0) for purpose in purposes))
    if "system" not in purposes:
        return megabytes * MEGABYTE
    if _gets_windows_updates(view, host):
        megabytes += _WINDOWS_UPDATES_MB
    return megabytes * MEGABYTE + _package_bytes(view, host)


def _gets_windows_updates(view: View, host: str) -> bool:
    """Return whether a server gets Windows updates. If it is in maintenance mode, they may have taken their room."""
    return (
        any(update["id"] == WINDOWS_UPDATES for update in view.chain(host)) and not view.progress(host).in_maintenance
    )


def _package_bytes(view: View, host: str) -> int:
    """Return the bytes for packages that still have to be copied, twice each, as they are extracted on the same drive.

    For a cumulative update, the whole installation media are copied to an Edge Transport server, and elsewhere if the
    operator wants it.
    """
    total = 0
    for update in view.chain(host):
        package = view.readable_hosts[host]["packages"].get(update["id"], {})
        if package.get("staged"):
            continue
        if package.get("needed"):
            total += 2 * int(update["package"]["size"] or view.source_file(host, update).get("size") or 0)
        if _is_medium_copied(view, host, update):
            total += edge.MEDIUM_BYTES
    return total


def _is_medium_copied(view: View, host: str, update: Update) -> bool:
    if not kind_of(update).is_cumulative_update:
        return False
    package = view.readable_hosts[host]["packages"].get(update["id"], {})
    is_on_share = str(update["package"]["path"] or "").startswith("\\\\")
    # Data of an earlier release does not contain this key.
    return bool(package.get("copied", view.is_edge(host) and is_on_share))
