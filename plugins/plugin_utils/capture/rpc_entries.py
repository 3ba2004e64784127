# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Calls to a server over SMB and RPC, with their responses, as entries of a capture. Pure.

An entry does not have the text of the call, only its meaning: ``asked`` names the kind, and ``of`` the key, service,
log or path.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Any

from ..hosts.errors import HostError
from ..hosts.models import Event, RegistryValues, Service
from .answer_entries import Entry

Question = tuple[str, Any, Mapping[str, Any]]
"""Kind of a call, its object, and further arguments."""


def calls(host: str, question: Question, answer: Any) -> Iterator[Entry]:
    """Yield the entry of a call, or one for each service. ``answer``: the result as the session returns it."""
    kind, subject, arguments = question
    if kind == "service":
        for name in subject:
            yield {"server": host, "asked": kind, "of": name, "answer": _service(answer.get(name))}
        return
    entry: Entry = {"server": host, "asked": kind}
    if subject is not None:
        entry["of"] = subject
    entry |= {name: list(values) for name, values in arguments.items() if values}
    if isinstance(answer, HostError):
        yield {**entry, "fault": answer.details.get("exit_code")}
    else:
        convert = _CONVERTER_BY_KIND.get(kind)
        yield {**entry, "answer": convert(answer) if convert and answer is not None else answer}


def _service(service: Service | None) -> Any:
    return None if service is None else {"state": service.state, "start_type": service.start_type}


def _services(services: Mapping[str, Service]) -> Any:
    return [
        {"name": service.name, "state": service.state, "display_name": service.display_name}
        for service in services.values()
    ]


def _key(contents: tuple[RegistryValues, list[str]]) -> Any:
    values, subkeys = contents
    return {
        "values": [{"name": name, **_value(*type_and_data)} for name, type_and_data in values.items()],
        "keys": list(subkeys),
    }


def _value(kind: str, data: str | int | list[str]) -> dict[str, Any]:
    """Return a value of a registry key. Of bytes, which arrive as hexadecimal digits, only the number is kept."""
    if isinstance(data, str) and kind not in ("REG_SZ", "REG_EXPAND_SZ", "REG_LINK"):
        return {"type": kind, "data": {"is": "bytes", "count": len(data) // 2}}
    return {"type": kind, "data": data}


def _processes(processes: Sequence[tuple[str, int]]) -> Any:
    return [{"name": name, "number": number} for name, number in processes]


def _events(events: Sequence[Event]) -> Any:
    return [
        {
            "time": event.time,
            "source": event.source,
            "id": event.id,
            "type": event.type,
            "strings": list(event.strings),
            "computer": event.computer,
        }
        for event in events
    ]


def _file(file: Any) -> Any:
    return {"size": file.size, "modified": file.modified, "folder": file.is_dir}


def _folder(entries: Sequence[Any]) -> Any:
    return [{"name": entry.name, **_file(entry)} for entry in entries]


_CONVERTER_BY_KIND: dict[str, Callable[[Any], Any]] = {
    "text": lambda text: text.split("\n"),
    "services": _services,
    "registry": _key,
    "processes": _processes,
    "events": _events,
    "file": _file,
    "folder": _folder,
}
