# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Replay Exchange's remote shell: each cmdlet returns its captured objects."""

from collections.abc import Callable, Iterator, Mapping
from datetime import datetime, timedelta
from typing import Any, cast
from uuid import UUID

from ..powershell.common import Cmdlet
from ..powershell.error_records import Problem
from ..powershell.objects import Many, Thing, Word
from ..powershell.organization import Organization, Server
from ..powershell.pools import Pool
from ..powershell.server import Endpoint
from ..powershell.typed_parameters import pair_up
from ..protocols.ntlm import Accounts
from .replay_book import Book
from .replay_windows import Moments

NO_ANSWER = "The capture has no answer to this question."


class ReplayedExchange(Endpoint):
    """The endpoint of one server."""

    def __init__(
        self, book: Book, server: str, accounts: Accounts, trouble: Callable[[], None], moments: Moments
    ) -> None:
        """Prepare the endpoint. ``server`` is its name in the capture."""
        here = Server(server)
        super().__init__(Organization().add(here), here, accounts, trouble, offered=("Negotiate", "NTLM"))
        self._moments = moments
        self.shells.pool = lambda *given, **options: _Pool(book, moments, *given, **options)

    def date(self) -> datetime:
        """Return the time at which the answer was captured."""
        return self._moments.now()


class _Pool(Pool):
    def __init__(self, book: Book, moments: Moments, *given: Any, **options: Any) -> None:
        # The objects are written with all their captured types.
        super().__init__(*given, **{**options, "full": True})
        self._book = book
        self._moments = moments

    def _bind(self, asked: Any) -> tuple[Cmdlet, dict[str, Any]]:
        command = asked.commands[0]
        parameters = {str(name): value for name, value in pair_up(command.parameters)}
        found = self._book.cmdlet(str(command.command_text), parameters)
        if found is None:
            words = " ".join(f"-{name} {value}" for name, value in parameters.items())
            self._book.miss(self.here.name, f"{command.command_text} {words}".strip())
            raise Problem("LocalizedException", NO_ANSWER)
        self._moments.set(self._book.at(found))
        return Cmdlet(lambda *unused: _answer(found), tuple(parameters)), parameters


def _answer(found: Mapping[str, Any]) -> Iterator[Thing | Problem]:
    for each in found.get("objects") or []:
        made = value(each)
        yield made if isinstance(made, Thing) else Thing(("System.String",), str(made))
    for error in found.get("errors") or []:
        yield Problem(str(error.get("reason") or ""), str(error.get("text") or ""), int(error.get("category") or 0))


def value(thing: Any) -> Any:
    """Convert a value of the capture into one that the lab sends."""
    if isinstance(thing, list):
        return Many("System.Collections.ArrayList", tuple(map(value, thing)))
    if not isinstance(thing, Mapping):
        return thing

    kind = thing.get("is")
    text = thing.get("text")
    match kind:
        case "datetime":
            return datetime.fromisoformat(str(text))
        case "timespan":
            return timedelta(seconds=float(thing["seconds"]))
        case "guid":
            return UUID(str(text))
        case "bytes":
            return bytes(int(thing["count"]))
        case "enumeration":
            return Word(str(thing["type"]), str(text), int(thing["number"]))
        case "table":
            return {_key(key): value(inner) for key, inner in thing["pairs"]}

    properties: dict[str, Any] = {}
    for name, inner in (thing.get("properties") or {}).items():
        if isinstance(inner, Mapping) and inner.get("is") == "certificate":
            # The certificate's bytes were not captured. Some of Exchange's shells send these properties instead.
            properties |= {"Thumbprint": inner["thumbprint"], "NotAfter": value(inner["ends"])}
            properties |= {"Subject": inner["subject"], "CertificateDomains": value(inner.get("names") or [])}
        else:
            properties[str(name)] = value(inner)

    # Clients read an object without a text by its properties.
    return Thing((str(thing.get("type") or "System.Object"),), cast(str, text), properties)


def _key(thing: Any) -> Any:
    made = value(thing)
    return made if isinstance(made, str | int) else str(made)
