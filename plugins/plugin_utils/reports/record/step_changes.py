# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The change of a step, in the words of a change board. ``record.json`` has all of its ``before`` and ``after``."""

from collections.abc import Mapping
from typing import Any

from ...wording.counts import format_count

_LABELS = {
    "state": "",
    "owner": "",
    "active": "",
    "serving": "",
    "rotation": "",
    "build": "build",
    "service_pack": "service pack",
    "windows_service_pack": "Windows service pack",
    "suite_service_pack": "Small Business Server service pack",
    "possible_owners": "possible owners",
    "schema": "schema version",
    "organization": "organization version",
    "domain": "domain version",
}
"""Keys that are shown with their old and their new value -> the words before these."""
_VALUE_TEXTS: dict[tuple[str, object], str] = {
    ("serving", True): "in service",
    ("serving", False): "maintenance mode",
    ("rotation", "in"): "in the pool",
    ("rotation", "out"): "out of the pool",
}
_EVENTS = {
    "staged": ("ready to install", ""),
    "boot_time": ("restarted", ""),
    "restart_pending": ("", "restarted"),
    "due": ("", "upgraded"),
    "saved": ("saved", ""),
    "exported": ("saved", ""),
    "owners": ("saved", "removed"),
    "databases": ("saved", "removed"),
    "backup_due": ("saved", "removed"),
}
"""Keys whose value means nothing to a reader -> what has happened if it is set now, and if it is empty."""


def describe_change(before: Mapping[str, Any], after: Mapping[str, Any]) -> str:
    """Return what differs after a step. A key that this file has no words for is not shown."""
    changes = (_describe_key(key, before.get(key), new) for key, new in after.items() if before.get(key) != new)
    return "; ".join(filter(None, changes))


def _describe_key(key: str, old: Any, new: Any) -> str:
    if key in _EVENTS:
        text_if_set, text_if_empty = _EVENTS[key]
        return text_if_set if new else text_if_empty
    if key in ("hotfixes", "articles"):
        return ", ".join(article for article in new or () if article not in (old or ()))
    if key == "restarts":
        return format_count(new, "restart") if new else ""
    if isinstance(new, Mapping):
        if key == "services":
            return _describe_services(old or {}, new)
        if key == "version":
            return describe_change(old or {}, new)
    elif key in _LABELS and new is not None:
        return f"{_LABELS[key]} {_describe_transition(key, old, new)}".strip()
    return ""


def _describe_services(old: Mapping[str, str], new: Mapping[str, str]) -> str:
    """Return the changes of services. If all change alike they are not listed, because the step names them."""
    services_by_change: dict[str, list[str]] = {}
    for name, state in new.items():
        if old.get(name) != state:
            services_by_change.setdefault(_describe_transition("state", old.get(name), state), []).append(name)
    return "; ".join(
        change if len(names) == len(new) else f"{', '.join(names)}: {change}"
        for change, names in services_by_change.items()
    )


def _describe_transition(key: str, old: Any, new: Any) -> str:
    """Return both values, or only the new one if the old one was not read."""
    return " → ".join(_describe_value(key, value) for value in (old, new) if value is not None)


def _describe_value(key: str, value: Any) -> str:
    if isinstance(value, list):
        return ", ".join(value) or "none"
    return str(value).replace("_", " ") if key == "state" else _VALUE_TEXTS.get((key, value), str(value))
