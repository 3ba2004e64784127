# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Unexpected results of cmdlets about a server: faults such as ``answer Get-Queue MessageCount``.

A server can be queried about another one. Only results about the server that the fault names are changed.
"""

import dataclasses
from collections.abc import Mapping
from typing import Any

from .calls import Results
from .cmdlets import unknown
from .error_records import Problem
from .objects import Thing, Word, strings
from .organization import ACTIVE, Organization, Server
lazy from ..faults import Fault
lazy from ..world import World

#: Parameters, and then properties, that name the server which a result is about.
_ASKED = ("Server", "Identity")
_TELLING = ("MailboxServer", "Server", "ServerFqdn", "Identity", "Name")


class OddAnswers:
    """Unexpected results from the endpoint of one server."""

    def __init__(self, world: World, organization: Organization, here: Server) -> None:
        self._world = world
        self._organization = organization
        self._here = here
        self._hosts = {host.computer_name.lower(): host.name for host in world.hosts.values()}

    def change(self, cmdlet: str, parameters: Mapping[str, Any], results: Results) -> Results:
        """Yield a cmdlet's results as changed by the faults. Raises Problem if the account may not use the cmdlet.

        That error is the same as for a cmdlet that does not exist [V: role-based access control].
        """
        asked = self._hosts_named(parameters, _ASKED)
        self._note_out(cmdlet, parameters, asked)
        everybody = list(self._hosts.values())
        odd = self._world.faults.odd(cmdlet, asked or everybody)
        refused = next((fault for fault in odd if fault.do == "refused"), None)
        if refused is not None:
            self._world.faults.strike(refused)
            raise unknown(cmdlet)
        yield from self._apply(odd, asked, results) if odd else results

    def _apply(self, odd: list[Fault], asked: list[str], results: Results) -> Results:
        struck: list[Fault] = []
        for thing in results:
            told: Thing | Problem | None = thing
            for fault in odd:
                if not isinstance(told, Thing) or not self._is_about(told, asked, fault):
                    continue
                changed = _change(told, fault)
                if changed is not told and fault not in struck:
                    # A response counts once, however many objects it has.
                    struck.append(fault)
                    self._world.faults.strike(fault)
                told = changed
            if told is not None:
                yield told

    def _is_about(self, thing: Thing, asked: list[str], fault: Fault) -> bool:
        """Return whether an object is about the fault's server.

        An object that names no server, such as an availability group, counts for each.
        """
        return fault.name in (asked or self._hosts_named(thing.properties, _TELLING) or [fault.name])

    def _hosts_named(self, values: Mapping[str, Any], names: tuple[str, ...]) -> list[str]:
        """Return the host that the first matching value names, as a list, or an empty list if no value names one."""
        for name in names:
            value = values.get(name)
            text = value.text if isinstance(value, Thing) else str(value or "")
            server = self._organization.find(text.partition("\\")[0])
            if server is not None:
                return [self._hosts[server.name.lower()]]
        return []

    def _note_out(self, cmdlet: str, parameters: Mapping[str, Any], asked: list[str]) -> None:
        """Emit ``out`` if a cmdlet deactivates or drains a component, which is how a server's maintenance begins."""
        rests = str(parameters.get("State", ACTIVE)).lower() != ACTIVE.lower()
        if cmdlet.lower() == "set-servercomponentstate" and rests and asked:
            self._world.emit("out", host=self._world.hosts[asked[0]])


def _change(thing: Thing, fault: Fault) -> Thing | None:
    """Return the object as changed by the fault, or the same object if it lacks the property.

    None means that the fault removes the object.
    """
    if not fault.part:
        return None
    name = next((each for each in thing.properties if each.lower() == fault.part.lower()), None)
    if name is None:
        return thing
    properties = dict(thing.properties)
    if fault.do == "missing":
        del properties[name]
    else:
        properties[name] = None if fault.do == "null" else _instead(properties[name], fault)
    return dataclasses.replace(thing, properties=properties)


def _instead(value: Any, fault: Fault) -> Any:
    found = fault.instead(isinstance(value, str | Word | Thing))
    return strings(*map(str, found)) if isinstance(found, list) else found
