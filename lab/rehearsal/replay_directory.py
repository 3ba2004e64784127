# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Replay a domain controller: each search returns what it returned when it was captured."""

import socket
import ssl
from collections.abc import Callable, Mapping, Sequence
from types import SimpleNamespace
from typing import Any, cast

import sansldap
from sansldap import LDAPResultCode as Code
from sansldap import SearchScope

from ..directory import Found, NoSuchObject
from ..protocols.ldap import LdapServer, _Connection
from ..protocols.ntlm import Accounts
from ..protocols.weather import Weather
from .replay_book import Book

_SCOPES = {SearchScope.BASE: "base", SearchScope.ONE_LEVEL: "one", SearchScope.SUBTREE: "subtree"}
_NO_SUCH_OBJECT = 32
_HOST_NAME = "dnshostname"
_OF_STORES = "msexchedbfile"
"""Marks the search for stores and mail folders, in which earlier releases asked for fewer objects and attributes."""


class ReplayedDirectory(LdapServer):
    """A domain controller that answers from a capture."""

    def __init__(
        self,
        book: Book,
        domain: str,
        accounts: Accounts,
        context: Callable[[], ssl.SSLContext],
        trouble: Callable[[], None],
    ) -> None:
        """Prepare the server. ``domain`` is that of the account that logs on."""
        self.book = book
        self.world = cast(Any, SimpleNamespace(domain=domain))
        self.accounts = accounts
        self.context = context
        self.trouble = trouble
        self.view = cast(Any, self)
        # A capture does not have what a logon by SASL needs to know of the computer.
        self.host = None
        # It answers as captured, whatever the weather.
        self.weather = Weather(None, domain)

    def serve(self, connection: socket.socket) -> None:
        """Serve a connection that begins without TLS."""
        _Replayed(self, connection, secure=False).serve()

    def serve_tls(self, connection: socket.socket) -> None:
        """Serve a connection that begins with TLS."""
        secured = self.handshake(connection)
        if secured is not None:
            with secured:
                _Replayed(self, secured, secure=True).serve()

    def find(self, request: sansldap.SearchRequest) -> Mapping[str, Any] | None:
        """Return the equal search of the capture, or None if there is none."""
        return self._find(request.base_object, SearchScope(request.scope), request.filter, request.attributes)

    def _find(
        self, base: str, scope: SearchScope, condition: sansldap.LDAPFilter, wanted: list[str]
    ) -> Mapping[str, Any] | None:
        names = {name.casefold() for name in wanted}
        place = (base.casefold(), _SCOPES.get(scope))
        for entry in self.book.searches:
            attributes = {str(name).casefold() for name in entry.get("attributes") or []}
            is_equal = attributes == names and sansldap.LDAPFilter.from_string(str(entry["search"])) == condition
            is_there = (str(entry.get("base") or "").casefold(), entry.get("scope")) == place
            if is_there and (is_equal or _OF_STORES in attributes & names):
                return cast("Mapping[str, Any]", entry)
        return None

    def search(
        self, base: str, scope: SearchScope, condition: sansldap.LDAPFilter, wanted: list[str], user: str | None = None
    ) -> list[Found]:
        """Return the entries that a search found. Raises NoSuchObject if its base did not exist."""
        entry = self._find(base, scope, condition, wanted) or {}
        if entry.get("result") == _NO_SUCH_OBJECT:
            raise NoSuchObject("")
        found = [Found(str(one["dn"]), _attributes(one.get("attributes") or {})) for one in entry.get("entries") or []]
        return [self._on_loopback(each, number) for number, each in enumerate(found)]

    def _on_loopback(self, entry: Found, number: int) -> Found:
        """Return an entry. A run dials other domain controllers by name, so these get an address at which none is."""
        if ",cn=sites," not in entry.dn.casefold():
            return entry
        roots = [one for search in self.book.searches if not search.get("base") for one in search.get("entries") or []]
        own_name = next(filter(None, (_host_name(one.get("attributes") or {}) for one in roots)), "")
        if _host_name(entry.attributes) in ("", own_name):
            return entry
        others = {name: values for name, values in entry.attributes.items() if name.casefold() != _HOST_NAME}
        return Found(entry.dn, {**others, "dNSHostName": [f"127.255.{number // 254}.{number % 254 + 1}"]})


class _Replayed(_Connection):
    server: ReplayedDirectory

    def _call(self, text: str, work: Callable[[], Code], *, logon: bool = False) -> None:
        work()
        self._send()

    def _search(self, request: sansldap.SearchRequest) -> Code:
        found = self.server.find(request)
        if found is None:
            self.server.book.miss("directory", f"{request.base_object or '(root)'} {request.filter}")
            return self._done(request, Code.UNAVAILABLE, "the capture has no answer to this question")
        if found.get("result") not in (None, 0, _NO_SUCH_OBJECT):
            return self._done(request, Code(int(found["result"])), "")
        return super()._search(request)


def _host_name(attributes: Mapping[str, Sequence[Any]]) -> str:
    names = (value for name, values in attributes.items() if name.casefold() == _HOST_NAME for value in values)
    return str(next(names, "")).casefold()


def _attributes(given: Mapping[str, list[Any]]) -> dict[str, list[str | bytes]]:
    return {
        name: [bytes(int(one["count"])) if isinstance(one, Mapping) else str(one) for one in values]
        for name, values in given.items()
    }
