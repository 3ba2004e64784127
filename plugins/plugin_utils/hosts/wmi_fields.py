# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Instances of WMI classes from any channel, with fields checked for their expected kind. All of them are read here.

    for disk in rows("Win32_LogicalDisk", host, found):
        disk["FreeSpace"]           # a whole number. Raises NotKnown, which says what could not be read and where

data/classes.yml lists the fields that are read, with their kinds; ``typed_fields`` explains the kinds.
"""

from collections.abc import Iterable, Mapping
from functools import cache
from pathlib import Path
from typing import Any, ClassVar

from ..formats.states import START_TYPES, ServiceState
from .dates import moment
from .models import Event, Service
from .typed_fields import KINDS, UNFIT, Answer, Kind, NotKnown, table

# Properties State and StartMode of the class Win32_Service [V, MS documentation].
_STATES: dict[str, ServiceState] = {
    "stopped": "stopped",
    "start pending": "start_pending",
    "stop pending": "stop_pending",
    "running": "running",
    "continue pending": "continue_pending",
    "pause pending": "pause_pending",
    "paused": "paused",
}
# Property EventType of Win32_NTLogEvent on XP and 2003 [R]. 8 and 16 are the numbers of the event log itself.
_TYPES = {
    0: "success",
    1: "error",
    2: "warning",
    3: "information",
    4: "audit_success",
    5: "audit_failure",
    8: "audit_success",
    16: "audit_failure",
}


@cache
def fields() -> dict[str, dict[str, str]]:
    """Return the table of data/classes.yml: class, or class and method -> field -> kind."""
    return table(Path(__file__).with_name("data") / "classes.yml")


def _date(value: Any) -> Any:
    parsed = moment(value) if isinstance(value, str) else None
    return UNFIT if parsed is None else parsed


class Row(Answer):
    """Instance of a class, or result of a method."""

    kinds: ClassVar[Mapping[str, Kind]] = {**KINDS, "date": ("a date", _date)}

    def __init__(self, class_: str, host: str, values: Mapping[str, Any]) -> None:
        """Create the row without checking its fields."""
        super().__init__(class_, f"{class_}, WMI of {host}", values, fields()[class_])

    @property
    def about(self) -> str:
        """Name of the instance, or of its class."""
        name = self._raw_value(next(iter(self._fields)))
        return name if isinstance(name, str) and name else self._source

    def _remedy(self, name: str) -> str:
        return _remedy(f"{name} of {self._source}")


def _remedy(what: str) -> str:
    return (
        f"read {what} on the host, with Get-CimInstance or wmic, as the connection's account; if it is the same "
        "there, restart the Winmgmt service"
    )


def rows(class_: str, host: str, instances: Iterable[Mapping[str, Any]]) -> list[Row]:
    """Return the instances of a class, without those that lack the identifying field.

    Raises NotKnown if all of them lack it, because then the response has an unknown form.
    """
    all_rows = [Row(class_, host, instance) for instance in instances]
    named_rows = [row for row in all_rows if row.has_name]
    if all_rows and not named_rows:
        key = next(iter(fields()[class_]))
        raise NotKnown(f"WMI on {host} responded in an unknown format: no {class_} has a {key}", remedy=_remedy(class_))
    return named_rows


def service_of(row: Row) -> Service:
    """Return a service from its instance of Win32_Service. Raises NotKnown if its state is unknown."""
    state = _STATES.get(row["State"].lower())
    if state is None:
        raise NotKnown(
            f"WMI reports the unknown state {row['State']!r} of the service {row['Name']}",
            remedy=_remedy(f"State of {row['Name']} (Win32_Service)"),
        )
    start_type = row.value("StartMode", "").lower()
    return Service(
        row["Name"], state, start_type if start_type in START_TYPES else None, row.value("DisplayName") or row["Name"]
    )


def services_of(rows: Iterable[Row]) -> tuple[dict[str, Service], list[str]]:
    """Return the services by their names, and the names of services in an unknown state, which also exist."""
    services: dict[str, Service] = {}
    in_unknown_state = []
    for row in rows:
        try:
            services[row["Name"]] = service_of(row)
        except NotKnown:
            in_unknown_state.append(row["Name"])
    return services, in_unknown_state


def event_of(row: Row) -> Event:
    """Return an entry of an event log from its instance. Raises NotKnown if it has no number."""
    return Event(
        time=row["TimeGenerated"],
        source=row.value("SourceName", ""),
        id=row["EventCode"],
        type=_TYPES.get(row.value("EventType"), "unknown"),
        text=row.value("Message", "").replace("\r\n", "\n").strip(),
        strings=tuple(row.value("InsertionStrings", ())),
        computer=row.value("ComputerName", ""),
    )
