# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Let the lab answer with the opposite letter case, wherever Windows and Exchange ignore it."""

import re
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace
from typing import Any
from unittest.mock import patch

from ansible_collections.mailops.exchange.lab.powershell.answer_faults import OddAnswers
from ansible_collections.mailops.exchange.lab.powershell.objects import Many, Thing
from ansible_collections.mailops.exchange.lab.shell.call import Call
from ansible_collections.mailops.exchange.lab.windows import answer_faults

SPELLINGS = ("references", "all names")
"""With the first, an object keeps its own name, and only the others that refer to it spell it differently."""
_REFERENCES = {
    *("Requester", "LocalStates", "RemoteStates", "ServicesNotRunning", "DatabaseName", "DatabaseAvailabilityGroup"),
    *("Server", "Servers", "MailboxServer", "ActiveDatabaseCopy", "OperationalServers", "ServersInMaintenance"),
    *("PrimaryActiveManager", "WitnessServer", "ActivationPreference", "ReplayLagTimes", "Key", "OwnerNode"),
}
_NAMED_CLASSES = ("win32_service", "win32_group", "mscluster_node", "mscluster_resourcegroup")
_REQUESTER = re.compile(r"(?<=^Requestor:)\w+")
_SERVICE = re.compile(r"(?<=SERVICE_NAME: ).+")
_NODE_OR_GROUP = r"\b(?:N\d|EVS\d|Cluster Group|File Share)\b"
_IN_FIRST_COLUMN_TOO = re.compile(rf"(?:^|(?<=\s)){_NODE_OR_GROUP}(?=\s\s|\s*$)")
_IN_LATER_COLUMNS = re.compile(rf"(?<=\s){_NODE_OR_GROUP}(?=\s\s)|^N\d\s*$")


def _swap_matches(pattern: re.Pattern[str], text: str) -> str:
    return pattern.sub(lambda match: match[0].swapcase(), text)


def _swap(value: Any, fields: set[str]) -> Any:
    if isinstance(value, Many):
        return replace(value, items=tuple(_swap(item, fields) for item in value.items))
    if isinstance(value, Thing):
        text = _swap_matches(_REQUESTER, value.text) if _REQUESTER.search(value.text) else value.text.swapcase()
        return replace(value, text=text, properties=_swap_fields(value.properties, fields))
    return value.swapcase() if isinstance(value, str) else value


def _swap_fields(properties: Any, fields: set[str]) -> dict[str, Any]:
    return {name: _swap(value, fields) if name in fields else value for name, value in properties.items()}


@contextmanager
def other_letter_case(spelling: str) -> Iterator[None]:
    """Change the answers of cmdlets, WMI, sc.exe and cluster.exe."""
    has_all = spelling == "all names"
    fields = _REFERENCES | ({"Name", "Fqdn"} if has_all else set())
    usual_results = OddAnswers.change
    usual_instances = answer_faults.instances
    usual_line = Call.line

    def results(*arguments: Any) -> Iterator[Any]:
        return (_swap(thing, fields) for thing in usual_results(*arguments))

    def instances(host: Any, name: str, found: list[Any]) -> list[Any]:
        rows = usual_instances(host, name, found)
        return [_swap_fields(row, fields) for row in rows] if name.lower() in _NAMED_CLASSES else rows

    def line(call: Call, text: str = "") -> None:
        if "cluster" in call.name.lower():
            text = _swap_matches(_IN_FIRST_COLUMN_TOO if has_all else _IN_LATER_COLUMNS, text)
        usual_line(call, _swap_matches(_SERVICE, text))

    with (
        patch.object(OddAnswers, "change", results),
        patch.object(answer_faults, "instances", instances),
        patch.object(Call, "line", line),
    ):
        yield
