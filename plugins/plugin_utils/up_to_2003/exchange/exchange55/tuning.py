# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Saves the registry values that the Performance Optimizer sets, so that they can be restored.

It overwrites manual tuning [V, Q271824]. No source has the values of an untuned server. Therefore all values are saved,
and the changed ones are reported afterwards.
"""

import json
from collections.abc import Mapping
from typing import Any, TypedDict, TypeGuard

from ....files.limits import parse_json
from ....hosts.errors import Unreadable
from ....hosts.session import Session
from .server import exchange55_data

Values = dict[str, dict[str, list[Any]]]
"""Key below ``HKLM`` -> name of a value -> type and data."""
_HKLM = "HKLM\\"
_HKLM_IN_FULL = "HKEY_LOCAL_MACHINE\\"
_SERVICES_KEY = r"SYSTEM\CurrentControlSet\Services"


class ValueChange(TypedDict):
    """A registry value that the optimizer has changed."""

    key: str
    name: str
    before: object
    after: object
    """With ``before``: its data, or None if it does not exist."""


def read_values(session: Session) -> Values:
    """Return the current values. Keys that do not exist are left out."""
    keys = [rf"{_SERVICES_KEY}\{key}" for key in exchange55_data()["optimizer"]["keys"]]
    contents = session.registry_many([_HKLM + key for key in keys])
    return {
        key: {name: [kind, data] for name, (kind, data) in sorted(values.items())}
        for key, values in zip(keys, contents, strict=True)
        if values is not None
    }


def export_text(host: str, values: Values, written_at: str) -> str:
    """Return the values as JSON, for a later comparison. ``written_at``: time in ISO 8601."""
    content = {"host": host, "written": written_at, "custom": "unknown", "values": values}
    return json.dumps(content, indent=2, sort_keys=True, ensure_ascii=False) + "\n"


def parse_export(text: str, path: str) -> Values:
    """Return the values in the text of ``export_text``. Raises Unreadable for any other text; ``path``: its file."""
    try:
        values = parse_json(text)["values"]
    except ValueError, TypeError, KeyError:
        values = None
    if not is_values(values):
        raise Unreadable(
            f"{path} does not contain the registry values saved before the Performance Optimizer",
            remedy="Move the file elsewhere",
        )
    return dict(values)


def is_values(content: object) -> TypeGuard[Values]:
    """Return whether data from JSON has the format of ``Values``."""
    return isinstance(content, dict) and all(
        isinstance(values, dict)
        and all(isinstance(pair, list) and len(pair) == 2 and isinstance(pair[0], str) for pair in values.values())
        for values in content.values()
    )


def reg_text(values: Values) -> str:
    """Return the numbers among the values as a file for regedit.exe, which restores them.

    The format is REGEDIT4, which NT 4.0 can read. Only numbers (REG_DWORD) are included. The Performance Optimizer
    tunes numbers of threads, buffers and sessions, while a service pack may have changed the other values (paths,
    names) on purpose. The format does not specify a code page. Therefore names with other characters than ASCII are
    written as comments.
    """
    lines = ["REGEDIT4", ""]
    for key, entries in values.items():
        numbers = {name: pair[1] for name, pair in entries.items() if pair[0] == "REG_DWORD"}
        if not numbers:
            continue
        lines.append(f"[{_HKLM_IN_FULL}{key}]")
        for name, number in numbers.items():
            comment = "" if name.isascii() else "; set by hand: "
            lines.append(f"{comment}{_quote_value_name(name)}=dword:{int(number) & 0xFFFFFFFF:08x}")
        lines.append("")
    return "\r\n".join(lines) + "\r\n"


def differences(before: Values, after: Mapping[str, Mapping[str, list[Any]]]) -> list[ValueChange]:
    """Return the changed values."""
    changes: list[ValueChange] = []
    for key in sorted({*before, *after}):
        old_values = before.get(key, {})
        new_values = after.get(key, {})
        for name in sorted({*old_values, *new_values}):
            old = old_values.get(name)
            new = new_values.get(name)
            if old != new:
                changes.append({"key": key, "name": name, "before": _data_of(old), "after": _data_of(new)})
    return changes


def describe_changes(changes: list[ValueChange]) -> str:
    """Return changed values as text."""
    return ", ".join(_describe_change(change) for change in changes)


def _describe_change(change: ValueChange) -> str:
    key = change["key"].removeprefix(_SERVICES_KEY).lstrip("\\")
    name = change["name"] or "(default)"
    return f"{key}: {name} {_format_value(change['before'])} -> {_format_value(change['after'])}"


def _data_of(type_and_data: list[Any] | None) -> object:
    return type_and_data[1] if type_and_data else None


def _format_value(value: Any) -> str:
    return "none" if value is None else str(value)


def _quote_value_name(name: str) -> str:
    """Return the name of a value in the syntax of the file. The default value is ``@``."""
    escaped = name.replace("\\", "\\\\").replace('"', '\\"')
    return f'"{escaped}"' if name else "@"
