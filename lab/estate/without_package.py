# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The updates of an estate that have no package: those of Windows Update, a pending restart, a site's own tools."""

from typing import Any

from ..tables import table
from .limits import Estate

WINDOWS_UPDATES = "windows-updates"
PENDING_RESTART = "pending-restart"


def keys_of(estate: Estate) -> tuple[str, ...]:
    """Return the keys of all such updates that the estate can name."""
    return WINDOWS_UPDATES, PENDING_RESTART, *(estate.get("tools") or {})


def complete_offers(estate: Estate) -> None:
    """Move these updates from `updates` to `without_package`, and fill in what Windows Update offers each host."""
    known = keys_of(estate)
    data = table("windows_updates")
    estate["without_package"] = [key for key in estate["updates"] if key in known]
    estate["updates"] = [key for key in estate["updates"] if key not in known]
    estate["tools"] = estate.get("tools") or {}
    for host in [*estate["hosts"].values(), *(estate.get("plain_servers") or {}).values()]:
        offers = host.get("windows_updates", data["month"] if host.get("build", True) else [])
        offers = [{**data["usual"], "title": each["kb"], **each} for each in offers]
        names = data["translations"].get(estate.get("language"), {})
        host["windows_updates"] = [
            {**each, "category": names.get(each["category"], each["category"])} for each in offers
        ]


def due_without_package(estate: Estate, name: str) -> list[dict[str, Any]]:
    """Return those that a host gets, in the form of packages."""
    if not estate.get("without_package"):
        return []
    host = estate["hosts"][name]
    wanted = {key: name in hosts for key, hosts in estate["tools"].items()}
    wanted[WINDOWS_UPDATES] = bool(host["windows_updates"])
    wanted[PENDING_RESTART] = host["pending_restart"] not in (False, "left_over")
    return [as_package(key) for key in estate["without_package"] if wanted[key]]


def as_package(key: str) -> dict[str, Any]:
    """Return such an update in the form of a package."""
    return {"key": key, "kind": "restart" if key == PENDING_RESTART else "tasks", "product": "windows"}
