# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reading event logs with wmic (class Win32_NTLogEvent), which is part of Server 2003. Nothing here writes.

eventquery.vbs would need cscript, and prints translated headings and local dates. wmic prints dates and types as
numbers, and the host itself selects the entries. The properties of the class: [V] MS documentation; their format in
wmic's output: [R].
"""

import re
from collections.abc import Iterable, Sequence
from typing import Any

from ..dates import cim_date
from ..errors import Refused, Unreadable
from ..models import Event
from ..typed_fields import readable
from ..wmi_fields import event_of, rows
from . import output as console
from .commands import check_name, command, quote
lazy from ..session import Session

FIELDS = ("EventCode", "EventType", "InsertionStrings", "Message", "SourceName", "TimeGenerated")
_WMIC_FIELDS = ("ComputerName", *FIELDS)
_FIELD = re.compile(rf"({'|'.join(_WMIC_FIELDS)})=(.*)\Z", re.DOTALL)


def names(value: str | Sequence[str] | None) -> list[str]:
    """Return one name, several names or none as a list."""
    return [value] if isinstance(value, str) else list(value or [])


def read(session: Session, log: str, condition: str) -> list[Event]:
    """Return the entries of an event log that meet a condition of ``condition_of``."""
    where = quote(condition)
    # wmic reads its standard input even if it needs none, and hangs without this redirection.
    line = command("wmic", "ntevent", "where", where, "get") + f" {','.join(_WMIC_FIELDS)} /value <nul"
    output = session.run(line, changes=False, timeout=600)
    if output.exit_code != 0:
        raise Unreadable(
            f"the event log {log} of {session.host} cannot be read: {console.first_line(output.text)}",
            remedy="check whether `wmic ntevent` works on the host",
        )
    return parse(output.stdout, session.host)


def condition_of(
    log: str,
    source: str | Sequence[str] | None,
    ids: Iterable[int] | None,
    since: float | None,
    errors: bool = False,
    until: float | None = None,
) -> str | None:
    """Return the condition of a WMI query, or None if no entry can match."""
    conditions = [f"Logfile={_wql_literal(log)}"]
    if errors:
        conditions.append("EventType=1")
    if since is not None:
        # In UTC. That WMI compares the moments and not their texts: [I, public programs query with any zone].
        conditions.append(f"TimeGenerated>='{cim_date(since)}'")
    if until is not None:
        conditions.append(f"TimeGenerated<='{cim_date(until)}'")
    if source is not None:
        conditions.append("(" + " or ".join(f"SourceName={_wql_literal(name)}" for name in names(source)) + ")")
    if ids is not None:
        conditions.append("(" + " or ".join(f"EventCode={int(number)}" for number in ids) + ")")
    return None if "()" in conditions else " and ".join(conditions)


def parse(text: str, host: str) -> list[Event]:
    """Return the events in the output of ``wmic ntevent get ... /value``. Raises NotKnown if none can be read."""
    return readable(rows("Win32_NTLogEvent", host, _parse_properties(text)), event_of)


def _parse_properties(text: str) -> list[dict[str, Any]]:
    """Return the properties of each event. A null is printed as nothing. A message may have several lines."""
    records: list[dict[str, Any]] = [{}]
    last_field = ""
    for line in console.normalise_newlines(text.replace("\0", "")).split("\n"):
        field = _FIELD.match(line)
        if field is None:
            if last_field:
                records[-1][last_field] += "\n" + line
            continue
        if field[1] in records[-1]:
            records.append({})
        last_field = field[1]
        records[-1][last_field] = field[2]

    return [
        {
            name: _parse_list(value.strip()) if name == "InsertionStrings" else value.strip()
            for name, value in record.items()
        }
        for record in records
        if record
    ]


def _parse_list(text: str) -> list[str]:
    """Return the items of a list, which wmic prints as ``{"a","b"}`` [V]."""
    return text[2:-2].split('","') if text.startswith('{"') and text.endswith('"}') else []


def _wql_literal(value: str) -> str:
    """Return a text literal of WQL. Its backslashes are doubled [V]."""
    if "'" in check_name(value):
        raise Refused(f"{value!r} contains a ' and cannot be used to query an event log")
    return "'" + value.replace("\\", "\\\\") + "'"
