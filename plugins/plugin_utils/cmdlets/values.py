# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Exchange's objects as plain data: None, booleans, numbers, text, aware datetimes, lists, and dictionaries of these.

Exchange sends properties with their types or as text, depending on the connection. Here both become the same: a
property that is not a simple value becomes its text.
"""

import re
from collections.abc import Iterable, Mapping
from datetime import UTC, datetime, timedelta
from queue import Queue
from typing import Any

from ..formats.components import (
    by_requester,
)

# Every object also has these [V]: where it comes from, and a blob that only Exchange's own shell can read.
_IGNORED_PROPERTIES = frozenset({"PSComputerName", "RunspaceId", "PSShowComputerName", "SerializationData"})
# A server may return any text. Therefore no pattern tries a long run of blanks or digits in more than one way.
# "51.13 GB (54,895,443,968 bytes)": what groups the digits differs, the brackets do not.
_SIZE = re.compile(r"\((\d[\d.,'\s\u00a0\u202f]*+)[^\d()]*+\)\s*$")
_VERSION = re.compile(r"(?<!\d)(\d+)\.(\d+) \(\D*(\d+)\.(\d+)")
# "Requestor:Maintenance; State:Inactive; Timestamp:9/28/2021 5:32:01 PM" [V]
# A name that was typed with a blank is a requester of its own [V, exported from Exchange 2019].
_REQUESTER = re.compile(r"^\w+:\s*+([\w ]++);\s*\w+:\s*(\w+)")
# [-][d.]hh:mm:ss[.fffffff], as .NET writes time spans [V]
_SPAN = re.compile(r"(-)?(?:(\d+)\.)?(\d+):(\d+):(\d+(?:\.\d+)?)")
_PAIR = re.compile(r"\[([^,]+),\s*+(.*)\]")


def properties(thing: Any) -> dict[str, Any]:
    """Return the properties of an object that a cmdlet returned; an object without any becomes ``value``."""
    return _properties(thing, ()) or {"value": plain(thing)}


def _properties(thing: Any, ancestors: tuple[int, ...]) -> dict[str, Any]:
    path = (*ancestors, id(thing))
    return {prop.name: plain(prop.get_value(thing), path) for prop in _property_list(thing)}


def _property_list(thing: Any) -> list[Any]:
    meta = getattr(thing, "PSObject", None)
    all_properties = [*meta.adapted_properties, *meta.extended_properties] if meta is not None else []
    return [prop for prop in all_properties if prop.name not in _IGNORED_PROPERTIES]


def plain(value: Any, ancestors: tuple[int, ...] = ()) -> Any:
    """Return one property as plain data, or None for an object within itself. ``ancestors``: the objects around it."""
    if value is None or isinstance(value, bool):
        return value
    if isinstance(value, datetime):
        return _in_utc(value)
    if isinstance(value, timedelta):
        return value.total_seconds()
    if isinstance(value, str):
        return str.__str__(value)
    if isinstance(value, bytes):
        return value.hex()
    if isinstance(value, int | float):
        # An enumeration value is its number, with its name as the text.
        number = float(value) if isinstance(value, float) else int(value)
        text = _text(value)
        return number if text in (None, "", str(number)) else text
    return None if id(value) in ancestors else _compound(value, (*ancestors, id(value)))


def _compound(value: Any, ancestors: tuple[int, ...]) -> Any:
    """Return a value that contains others, or its text if it has one."""
    if isinstance(value, Mapping):
        return {str(name): plain(inner, ancestors) for name, inner in value.items()}
    if isinstance(value, Queue):
        value = list(value.queue)
    if isinstance(value, Iterable):
        return [plain(inner, ancestors) for inner in value]
    text = _text(value)
    if text is None:
        return _properties(value, ancestors) or None
    # The result of Test-ReplicationHealth wraps an enumeration value. Its text is translated, the value's name is not.
    if [prop.name for prop in _property_list(value)] == ["Value"]:
        name = _properties(value, ancestors)["Value"]
        return name if isinstance(name, str) else text
    return text


def _text(value: Any) -> str | None:
    """Return the text of an object, or None if it has none."""
    text = getattr(getattr(value, "PSObject", None), "to_string", None)
    return None if text is None else str(text)


def _in_utc(value: datetime) -> datetime:
    # Times without a zone are the server's local time. Its zone is unknown, and UTC is the best guess [I].
    naive = datetime(value.year, value.month, value.day, value.hour, value.minute, value.second, value.microsecond)
    try:
        return naive.replace(tzinfo=value.tzinfo or UTC).astimezone(UTC)
    except OverflowError:
        # .NET's first and last moments mean "none", in every zone.
        return naive.replace(tzinfo=UTC)


def size(text: Any) -> int | None:
    """Return the bytes of a size such as ``51.13 GB (54,895,443,968 bytes)``, or None for any other text."""
    match = _SIZE.search(str(text or ""))
    return int(re.sub(r"\D", "", match[1])) if match else None


def version(text: Any) -> str | None:
    """Return the build in ``Version 15.2 (Build 2562.17)`` with its four parts, or None if there is none."""
    match = _VERSION.search(str(text or ""))
    return ".".join(match.groups()) if match else None


def split_list(text: Any) -> list[str]:
    """Return the items of a list such as ``IIS, SMTP``, which is the text ``None`` if it is empty."""
    return [word.strip() for word in str(text or "").split(",") if word.strip() not in ("", "None")]


def requesters(states: Any) -> dict[str, str] | None:
    """Return requester -> requested state of a component, or None if that cannot be read."""
    requests = []
    for state in states or []:
        if isinstance(state, Mapping) and state.get("Requester") and state.get("State"):
            requests.append((str(state["Requester"]), str(state["State"])))
        elif match := _REQUESTER.match(str(state)):
            requests.append((match[1], match[2]))
        else:
            return None
    return by_requester(requests)


def seconds(value: Any) -> float | None:
    """Return the seconds of a time span, also of a text such as ``7.00:00:00``, or None for any other text."""
    if isinstance(value, int | float) and not isinstance(value, bool):
        return float(value)
    match = _SPAN.fullmatch(str(value or "").strip())
    if match is None:
        return None
    sign, days, hours, minutes, rest = match.groups()
    total = int(days or 0) * 86400 + int(hours) * 3600 + int(minutes) * 60 + float(rest)
    return -total if sign else total


def format_time_span(seconds: float) -> str:
    """Format seconds as a cmdlet expects them: ``7.00:00:00``."""
    days, rest = divmod(round(seconds), 86400)
    return f"{days}.{rest // 3600:02}:{rest // 60 % 60:02}:{rest % 60:02}"


def pairs(value: Any) -> dict[str, Any]:
    """Return a list such as ``{[EX1, 1], [EX2, 2]}`` by its first parts; its entries may be text or objects."""
    by_key: dict[str, Any] = {}
    for entry in value or []:
        if isinstance(entry, Mapping):
            by_key[str(entry.get("Key"))] = entry.get("Value")
        elif match := _PAIR.fullmatch(str(entry).strip()):
            by_key[match[1]] = match[2]
    return by_key
