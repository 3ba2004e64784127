# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The gate on free disk space."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping

from ..formats.host import Drive
from ..formats.update import Update
from ..updates.kinds import kind_of
from ..updates.task_updates import WINDOWS_UPDATES
from . import edge
from .model import FAILED, PASSED, WARNING, Finding, View, join_names, read_data
from .unread_facts import CHECK_MANUALLY, unread

MEGABYTE = 1024 * 1024
_HOLDS = {"system": "Windows", "exchange": "Exchange", "packages": "the packages", "queue": "the mail queue"}
"""The purposes of a drive, in the words of the report."""
_KEPT = 500
"""Megabytes that an update is assumed to leave on a drive, besides its package."""
_WINDOWS_UPDATES = 5000
"""Megabytes for a month's Windows updates. A cumulative one of Server 2016 has more than 1,200 before it is unpacked
[V, rgl/packer-plugin-windows-update#15; the sum: U]."""
_MAKE_ROOM = "Free up space on the drive (old packages, logs of backed-up transactions, temporary files)."


def disk_space(view: View) -> Iterator[Finding]:
    """Check that the drives to which the update writes have enough free space."""
    for host in view.open:
        drives = view.facts(host).get("drives")
        if not drives:
            yield unread(view, host, "drives", "the free disk space could not be read")
            continue
        short, seen, untold = [], [], []
        for drive, entry in sorted(drives.items()):
            free = entry["free"]
            wanted = _required_bytes(view, host, entry["for"], view.limits.disk_space)
            if free is None:
                untold.append(drive)
            elif free < wanted:
                room = f"{drive} has {free // MEGABYTE} MB free, {-(-wanted // MEGABYTE)} MB are needed"
                short.append(
                    f"{room} for {join_names([_HOLDS[purpose] for purpose in entry['for'] if purpose in _HOLDS])}"
                )
            else:
                seen.append(f"{drive} {free // MEGABYTE} MB")
        if short:
            yield Finding(host, FAILED, "; ".join(short), _MAKE_ROOM)
        elif pressed := list(_back_pressure(view, host, drives)):
            yield from pressed
        elif untold:
            yield Finding(host, WARNING, f"the free space of {join_names(untold)} could not be read", CHECK_MANUALLY)
        else:
            yield Finding(host, PASSED, ", ".join(seen))


def _back_pressure(view: View, host: str, drives: Mapping[str, Drive]) -> Iterator[Finding]:
    """Yield drives so full that transport refuses mail. Only a drive that the update may fill so far fails.

    If it is fuller already, the site has raised the limit, or the update makes nothing worse.
    """
    if not any("queue" in entry["for"] for entry in drives.values()) or view.has_only_tools(host):
        return
    limits: Mapping[str, int] = read_data("setup.yml")["back_pressure"]
    limit = limits.get(view.product(host), limits["default"])
    for drive, entry in sorted(drives.items()):
        size, free = entry.get("size"), entry["free"]
        if not size or free is None or {"queue", "exchange"}.isdisjoint(entry["for"]):
            continue
        used = 100 - 100 * free / size
        lacks = size * (100 - limit) // 100 + _required_bytes(view, host, entry["for"], _KEPT) - free
        if lacks > 0:
            yield Finding(
                host,
                FAILED if used < limit + 1 else WARNING,
                f"{drive} is {used:.1f} % full, and the update needs more. By default transport refuses mail from "
                f"outside at {limit} % (back pressure, 452 4.3.1): {-(-lacks // MEGABYTE)} MB are missing",
                f"{_MAKE_ROOM} Get-ExchangeDiagnosticInfo -Process EdgeTransport -Component ResourceThrottling shows"
                " the server's limits; if you have raised them, override this check.",
            )


def _required_bytes(view: View, host: str, purposes: Collection[str], least: int) -> int:
    """Return the bytes needed on a drive: ``least`` megabytes, or more if a setup needs more, and the packages."""
    space: Mapping[str, int] = read_data("setup.yml")["space"]
    whole = view.is_modern(host) and any(kind_of(update).whole for update in view.chain(host))
    megabytes = max(least, sum(space.get(purpose, 0) for purpose in purposes) if whole else 0)
    megabytes += _WINDOWS_UPDATES if "system" in purposes and _gets_windows_updates(view, host) else 0
    return megabytes * MEGABYTE + (_package_bytes(view, host) if "system" in purposes else 0)


def _gets_windows_updates(view: View, host: str) -> bool:
    """Return whether a server gets Windows updates. If it is in maintenance mode, they may have taken their room."""
    return any(update["id"] == WINDOWS_UPDATES for update in view.chain(host)) and not view.state(host).in_maintenance


def _package_bytes(view: View, host: str) -> int:
    """Return the bytes for packages that still have to be copied, twice each, as they are extracted on the same drive.

    For a cumulative update, the whole medium is copied to an Edge Transport server, and elsewhere if the operator wants
    it.
    """
    rows = view.readable_hosts[host]["packages"]
    wanted = [
        int(update["package"]["size"] or view.file_of(host, update).get("size") or 0)
        for update in view.chain(host)
        if rows.get(update["id"], {}).get("needed") and not rows[update["id"]].get("staged")
    ]
    media = [
        update["id"]
        for update in view.chain(host)
        if not rows.get(update["id"], {}).get("staged") and _medium_copied(view, host, update)
    ]
    return 2 * sum(wanted) + edge.MEDIUM * len(media)


def _medium_copied(view: View, host: str, update: Update) -> bool:
    if not kind_of(update).whole:
        return False
    row = view.readable_hosts[host]["packages"].get(update["id"], {})
    # Data of an earlier release does not contain this key.
    return bool(row.get("copied", view.is_edge(host) and str(update["package"]["path"] or "").startswith("\\\\")))
