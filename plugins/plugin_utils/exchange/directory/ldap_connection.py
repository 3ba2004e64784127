# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""LDAP connections that only search, protected by the keys of a logon (Kerberos, NTLM) or by TLS.

sansldap packs and parses the messages, and leaves the network to this module. Referrals to other domain controllers are
not followed, so that no logon goes to a server that the operator has not named.
"""

import re
import socket
import ssl
import time
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Any

from ...hosts.negotiation import begin_logon
from ...hosts.recording import record_answer
from ...hosts.sockets import connect
from .ldap_errors import ConnectionBroken, NoConnection, TlsFailed, result_text

with suppress(ImportError):  # ``Directory`` reports it
    import sansldap
    import spnego
    from sansldap import LDAPControl, LDAPResult, LDAPResultCode, SearchScope
    from spnego.exceptions import SpnegoError

    # V: MS-ADTS 5.1.1.1.2: the logon decides whether the domain controller signs and seals all further messages.
    _SEALED = spnego.ContextReq.integrity | spnego.ContextReq.confidentiality
    _CONTEXT_FLAGS = _SEALED | spnego.ContextReq.mutual_auth | spnego.ContextReq.sequence_detect

START_TLS = "1.3.6.1.4.1.1466.20037"
_CONNECT_SECONDS = 10.0
"""Seconds after which a domain controller that does not respond is given up."""
_PAGE_SIZE = 500
_SEARCH_TIMEOUT_FACTOR = 10
"""A whole search may take this many times the timeout for one response."""
_MAX_SEARCH_BYTES = 2**28
_MAX_MESSAGE_BYTES = 2**24
"""Longest protected message. The start of an unprotected message would be read as a greater length."""
_MAX_LOGON_ROUNDS = 4
"""Most messages of a logon. Kerberos needs one, and NTLM two."""
# V: MS-ADTS: if an attribute has very many values, the response has the first ones, as member;range=0-1499.
_FIRST_VALUES = re.compile(r"(.+);range=0-(\d+)", re.IGNORECASE)


@dataclass(frozen=True)
class Search:
    """A search as it was sent. ``more``: it continues one whose response came in pages."""

    base: str
    condition: str
    scope: SearchScope
    attributes: Sequence[str]
    more: bool = False


@dataclass
class Found:
    """Response to a search. Each entry has its name (``dn``) and the values of its attributes as bytes."""

    result: LDAPResult
    entries: list[dict[str, Any]] = field(default_factory=list)
    controls: Sequence[LDAPControl] = ()


class LdapConnection:
    """A connection to a domain controller.

    Besides the exceptions of this module it raises those of pyspnego, if a logon cannot begin.
    """

    def __init__(self, uri: str, host: str, port: int, timeout: float) -> None:
        """Connect. ``uri`` is what captures call the server; ``timeout``: seconds for each response."""
        self._uri = uri
        self._timeout = timeout
        self._session = sansldap.LDAPClient()
        self._security_context: spnego.ContextProxy | None = None
        self._received = bytearray()
        self._search_deadline = 0.0
        self._bytes_left = 0
        self.kerberos_error: Exception | None = None
        """Reason why Kerberos gave no ticket, if the logon continued by NTLM."""
        try:
            self._socket: socket.socket = connect(host, port, min(timeout, _CONNECT_SECONDS))
        except socket.gaierror:
            raise
        except OSError as error:
            raise NoConnection(*error.args) from error
        self._socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)

    # ---- protection and logon

    def start_tls(self, context: ssl.SSLContext, name: str, *, ask: bool) -> LDAPResult | None:
        """Start TLS with the server of this name. ``ask``: by StartTLS, whose refusal is returned."""
        if ask:
            self._session.extended_request(START_TLS)
            result: LDAPResult = self._exchange()[-1].result
            if result.result_code != LDAPResultCode.SUCCESS:
                return result
        self._socket.settimeout(self._timeout)
        try:
            self._socket = context.wrap_socket(self._socket, server_hostname=name)
        except OSError as error:
            raise TlsFailed(*error.args) from error
        return None

    def log_on_by_password(self, user: str, password: str) -> LDAPResult:
        """Send the password itself, which only TLS allows. Return the server's answer."""
        if not isinstance(self._socket, ssl.SSLSocket):
            raise ValueError("passwords are only sent over TLS")
        self._session.bind_simple(user, password)
        result: LDAPResult = self._exchange()[-1].result
        return result

    def log_on_sealed(self, user: str, principal: str, password: str, name: str, protocol: str) -> LDAPResult:
        """Log on by a protocol of ``begin_logon``, and protect all further messages. Return the server's answer.

        ``principal``: the account as Kerberos has it. ``name``: full name of the domain controller.
        """

        def begin(protocol: str) -> tuple[spnego.ContextProxy, bytes | None]:
            account = principal if protocol == "kerberos" else user
            try:
                logon = spnego.client(account, password, name, "ldap", context_req=_CONTEXT_FLAGS, protocol=protocol)
                return logon, logon.step()
            except Exception as error:
                self.kerberos_error = error
                raise

        logon, token = begin_logon(protocol, begin)
        for _round in range(_MAX_LOGON_ROUNDS):
            self._session.bind_sasl("GSS-SPNEGO", cred=token)
            answer = self._exchange()[-1]
            result: LDAPResult = answer.result
            if result.result_code not in (LDAPResultCode.SUCCESS, LDAPResultCode.SASL_BIND_IN_PROGRESS):
                return result
            if not logon.complete:
                # With Kerberos, the last token proves the server's identity. Without it, anybody could be the server.
                token = _next_token(logon, answer.server_sasl_creds)
            if result.result_code == LDAPResultCode.SUCCESS:
                break
        else:
            raise ConnectionBroken("the server does not complete the logon")
        if not logon.complete or _SEALED & ~logon.context_attr:
            raise ConnectionBroken("the server has not proved its identity, or does not encrypt its messages")
        self._security_context = logon
        return result

    def close(self) -> None:
        """Unbind, and close the connection. Never raises."""
        try:
            self._session.unbind()
            self._send()
        except OSError, sansldap.LDAPError, SpnegoError:
            pass
        self._socket.close()

    # ---- searches

    def search(
        self,
        base: str,
        condition: str,
        attributes: Sequence[str],
        scope: SearchScope | None = None,
        controls: Sequence[LDAPControl] = (),
    ) -> Found:
        """Return all entries that match, with all values of these attributes. ``scope``: by default the whole subtree.

        If the server does not send all of them, the result has the reason, and the entries are incomplete.
        """
        scope = SearchScope.SUBTREE if scope is None else scope
        self._search_deadline = time.monotonic() + _SEARCH_TIMEOUT_FACTOR * self._timeout
        self._bytes_left = _MAX_SEARCH_BYTES

        entries: list[dict[str, Any]] = []
        cookie: bytes | None = None if scope == SearchScope.BASE else b""
        while True:
            paging = (
                [] if cookie is None else [sansldap.PagedResultControl(critical=True, size=_PAGE_SIZE, cookie=cookie)]
            )
            search = Search(base, condition, scope, attributes, more=bool(cookie))
            page = self._search_once(search, [*controls, *paging])
            entries += page.entries

            cookie = next(
                (control.cookie for control in page.controls if isinstance(control, sansldap.PagedResultControl)), b""
            )
            if not cookie or page.result.result_code != LDAPResultCode.SUCCESS:
                break

        for entry in entries:
            self._complete_values(entry)
        return Found(page.result, entries)

    def _complete_values(self, entry: dict[str, Any]) -> None:
        """Read the rest of the attributes of which the server has sent the first values only."""
        values: dict[str, list[bytes]] = entry["raw_attributes"]
        while match := next(filter(None, map(_FIRST_VALUES.fullmatch, values)), None):
            name = match[1]
            next_range = f"{match[1]};range={int(match[2]) + 1}-*"
            response = self._search_once(Search(entry["dn"], "(objectClass=*)", SearchScope.BASE, [next_range]), [])
            ranges = {
                key: key_values
                for found_entry in response.entries
                for key, key_values in found_entry["raw_attributes"].items()
                if ";" in key
            }
            if response.result.result_code != LDAPResultCode.SUCCESS or not ranges:
                raise ConnectionBroken(f"the server does not send all values of {name}: {result_text(response.result)}")
            key, more_values = ranges.popitem()
            last = key.rpartition("-")[2]
            values[name if last == "*" else f"{name};range=0-{last}"] = values.pop(match[0]) + more_values

    def _search_once(self, search: Search, controls: list[LDAPControl]) -> Found:
        self._session.search_request(
            search.base,
            search.scope,
            time_limit=int(self._timeout),
            filter=sansldap.LDAPFilter.from_string(search.condition),
            attributes=list(search.attributes),
            controls=controls,
        )
        *messages, done = self._exchange()
        entries = [
            {
                "dn": message.object_name,
                "raw_attributes": {attribute.name: list(attribute.values) for attribute in message.attributes},
            }
            for message in messages
            if isinstance(message, sansldap.SearchResultEntry)
        ]
        return record_answer("directory", self._uri, search, Found(done.result, entries, done.controls))

    # ---- messages

    def _send(self) -> None:
        data = self._session.data_to_send()
        if self._security_context is not None:
            data = self._security_context.wrap(data).data
            data = len(data).to_bytes(4, "big") + data
        self._socket.sendall(data)

    def _exchange(self) -> list[Any]:
        """Send what is waiting, and return the messages up to the last one of the response."""
        try:
            return self._receive()
        except (OSError, sansldap.ProtocolError, SpnegoError) as error:
            raise ConnectionBroken(str(error)) from error

    def _receive(self) -> list[Any]:
        deadline = time.monotonic() + self._timeout
        bytes_left = _MAX_MESSAGE_BYTES
        if self._search_deadline:
            deadline = min(deadline, self._search_deadline)
            bytes_left = self._bytes_left

        self._socket.settimeout(self._timeout)
        self._send()

        messages: list[Any] = []
        while not messages or isinstance(messages[-1], sansldap.SearchResultEntry | sansldap.SearchResultReference):
            self._socket.settimeout(max(deadline - time.monotonic(), 0.001))
            data = self._socket.recv(2**16)
            bytes_left -= len(data)
            if not data:
                raise ConnectionBroken("the server has closed the connection")
            if bytes_left < 0:
                raise ConnectionBroken("the response is too long")
            for message in self._decrypt(data):
                messages += self._session.receive(message)

        self._bytes_left = bytes_left
        return messages

    def _decrypt(self, data: bytes) -> list[bytes]:
        """Return what can be read of a piece of the server's data."""
        if self._security_context is None:
            return [data]
        self._received += data
        messages = []
        while len(self._received) >= 4 and len(self._received) >= (end := 4 + _message_length(self._received)):
            messages.append(self._security_context.unwrap(bytes(self._received[4:end])).data)
            del self._received[:end]
        return messages


def _next_token(logon: spnego.ContextProxy, received: bytes | None) -> bytes | None:
    try:
        return logon.step(received)
    except Exception as error:
        # The library raises any kind of exception for a malformed token.
        raise ConnectionBroken(f"the server's part of the logon is invalid: {error}") from error


def _message_length(received: bytearray) -> int:
    length = int.from_bytes(received[:4], "big")
    if length > _MAX_MESSAGE_BYTES:
        raise ConnectionBroken("the server's message is not encrypted, or too long")
    return length


def permissions_only(flags: int) -> LDAPControl:
    """Return the control that asks for these parts of a security descriptor [V, MS-ADTS 3.1.1.3.4.1.11]."""
    return LDAPControl("1.2.840.113556.1.4.801", True, bytes([0x30, 3, 2, 1, flags]))


def escape_filter_value(text: str) -> str:
    """Return a text as it is written in a filter [V, RFC 4515]."""
    return "".join(f"\\{ord(character):02x}" if character in "\\*()\0" else character for character in text)
