# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Replay the WinRM service of a server: command lines and WMI."""

import base64
import socket
import threading
import uuid
from collections.abc import Callable, Mapping
from datetime import UTC, datetime
from typing import Any
from xml.sax.saxutils import escape

from ..protocols import soap
from ..protocols.ntlm import Accounts
from ..protocols.soap import ENUMERATION, SHELL, TRANSFER, Message
from ..protocols.winrm import HttpConnection, Service
from ..protocols.wmi import RESOURCES
from . import replay_console
from .replay_book import Book

_STATE = f"{SHELL}/CommandState"
_XSI = 'xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"'
_CIM = 'xmlns:cim="http://schemas.dmtf.org/wbem/wscim/1/common"'
_ENVELOPE_ROOM = 2600
NO_ANSWER = 0x80041001
"""WBEM_E_FAILED [V, WMI's constants], WMI's general error."""


class Moments:
    """Time for the Date header of an answer: when it was captured. Each connection has its own thread."""

    def __init__(self) -> None:
        self._own = threading.local()
        self._last = datetime.now(UTC)

    def set(self, text: str) -> None:
        """Set the time of the current answer."""
        if text:
            self._own.at = self._last = datetime.fromisoformat(text)

    def now(self) -> datetime:
        """Return the time of this connection's last answer, or else of the last one on any connection."""
        return getattr(self._own, "at", self._last)


class ReplayedWindows(Service):
    """A WinRM service that answers from a capture."""

    def __init__(
        self, book: Book, server: str, accounts: Accounts, trouble: Callable[[], None], moments: Moments
    ) -> None:
        """Prepare the service. ``server`` is its name in the capture."""
        self.book = book
        self.server = server
        self.accounts = accounts
        self.trouble = trouble
        self.moments = moments
        self._done: dict[str, list[Any]] = {}
        self._left: dict[str, list[str]] = {}
        self._today = any(key[0] == server and key[1].startswith("wmi") for key in book.questions)

    @property
    def machine(self) -> str:
        """Name of the computer, for faults."""
        return self.server.upper()

    @property
    def generation(self) -> str:
        """Version of Windows' web server. A server that answered WMI over WinRM is newer than Server 2003."""
        return "2.0" if self._today else "1.0"

    def boot(self) -> float | None:
        """Return a constant, because the server never restarts."""
        return 0.0

    def date(self) -> datetime:
        """Return the time of the captured answer, so that the server's clock differs from it as much as it did then."""
        return self.moments.now()

    def serve(self, connection: socket.socket) -> None:
        """Serve one connection."""
        HttpConnection(self, connection, secure=False, certificate=None).serve()

    def run(self, message: Message, user: str) -> bytes:
        """Carry out an operation. Raises soap.Fault."""
        verb = message.action.rpartition("/")[2]
        if message.resource.startswith(RESOURCES):
            return self._wmi(message, verb)
        actions = {
            f"{TRANSFER}/Create": self._create,
            f"{SHELL}/Command": self._command,
            f"{SHELL}/Receive": self._receive,
        }
        if message.action in actions:
            return actions[message.action](message)
        if message.action in (f"{TRANSFER}/Delete", f"{SHELL}/Signal"):
            body = "<rsp:SignalResponse/>" if verb == "Signal" else ""
            return soap.answer(message, f"{message.action}Response", body)
        raise soap.unsupported(message.action)

    # -- command lines

    def _create(self, message: Message) -> bytes:
        number = str(uuid.uuid4()).upper()
        body = (
            f"<x:ResourceCreated><a:Address>{soap.ANONYMOUS}</a:Address><a:ReferenceParameters>"
            f'<w:ResourceURI>{soap.CMD}</w:ResourceURI><w:SelectorSet><w:Selector Name="ShellId">{number}'
            "</w:Selector></w:SelectorSet></a:ReferenceParameters></x:ResourceCreated>"
            f"<rsp:Shell><rsp:ShellId>{number}</rsp:ShellId></rsp:Shell>"
        )
        return soap.answer(message, f"{TRANSFER}/CreateResponse", body)

    def _command(self, message: Message) -> bytes:
        body = message.body
        line = (body.findtext(f"{{{SHELL}}}Command") or "") if body is not None else ""
        code, out, err, at = replay_console.run(self.book, self.server, line)
        self.moments.set(at)
        number = str(uuid.uuid4()).upper()
        page = self.book.page(self.server)
        streams = [text.replace("\n", "\r\n").encode(page, "replace") for text in (out, err)]
        self._done[number] = [code & 0xFFFFFFFF, *streams]
        content = f"<rsp:CommandResponse><rsp:CommandId>{number}</rsp:CommandId></rsp:CommandResponse>"
        return soap.answer(message, f"{SHELL}/CommandResponse", content)

    def _receive(self, message: Message) -> bytes:
        wanted = message.body.find(f"{{{SHELL}}}DesiredStream") if message.body is not None else None
        number = wanted.get("CommandId", "") if wanted is not None else ""
        if number not in self._done:
            raise soap.invalid_parameter("CommandId")

        left = self._done[number]
        room = max(1024, message.envelope_size - _ENVELOPE_ROOM) * 3 // 4
        parts = []
        for at, name in ((1, "stdout"), (2, "stderr")):
            data = left[at][:room]
            left[at] = left[at][room:]
            room -= len(data)
            if data:
                text = base64.b64encode(data).decode()
                parts.append(f'<rsp:Stream Name="{name}" CommandId="{number}">{text}</rsp:Stream>')

        if left[1] or left[2]:
            state = f'<rsp:CommandState CommandId="{number}" State="{_STATE}/Running"/>'
        else:
            del self._done[number]
            state = (
                f'<rsp:CommandState CommandId="{number}" State="{_STATE}/Done"><rsp:ExitCode>{left[0]}</rsp:ExitCode>'
                "</rsp:CommandState>"
            )

        content = f"<rsp:ReceiveResponse>{''.join(parts)}{state}</rsp:ReceiveResponse>"
        return soap.answer(message, f"{SHELL}/ReceiveResponse", content)

    # -- WMI

    def _wmi(self, message: Message, verb: str) -> bytes:
        namespace, _slash, class_ = message.resource.removeprefix(RESOURCES).rpartition("/")
        body = message.body
        if verb == "Pull":
            number = (body.findtext(f"{{{ENUMERATION}}}EnumerationContext") or "").strip() if body is not None else ""
            if number not in self._left:
                raise soap.invalid_parameter("EnumerationContext")
            return self._page(message, verb, "n", self._left.pop(number))
        if verb == "Enumerate":
            query = (body.findtext(f"{{{soap.WSMAN}}}Filter") or "").strip() if body is not None else ""
            found = self._found(namespace, query, {})
            whole = query.lower().startswith("select *")
            rows = [_row(each, class_ if whole else "") for each in found.get("instances") or []]
            at_once = body is not None and body.find(f"{{{soap.WSMAN}}}OptimizeEnumeration") is not None
            return self._page(message, verb, "w", rows, at_once=at_once)
        given = {each.tag.rpartition("}")[2]: each.text or "" for each in body} if body is not None else {}
        found = self._found(namespace, f"{class_}.{verb}", {**message.selectors, **given})
        result = _properties(found.get("result") or {}, "p:", "cim:")
        content = f'<p:{verb}_OUTPUT {_XSI} {_CIM} xmlns:p="{escape(message.resource)}">{result}</p:{verb}_OUTPUT>'
        return soap.answer(message, f"{message.action}Response", content)

    def _found(self, namespace: str, question: str, arguments: Mapping[str, str]) -> dict[str, Any]:
        found = self.book.wmi(self.server, namespace, question, arguments)
        if found is None:
            self.book.miss(self.server, f"WMI {question}")
            raise soap.Fault(NO_ANSWER, "w:InternalError", "The capture has no answer to this question. ")
        self.moments.set(self.book.at(found))
        if "fault" in found:
            raise soap.Fault(int(found["fault"] or 0), "w:InternalError", str(found.get("said") or ""))
        return found

    def _page(self, message: Message, verb: str, prefix: str, rows: list[str], *, at_once: bool = True) -> bytes:
        """Return the instances that fit an envelope. The first answer has none unless the client wants them."""
        room = message.envelope_size - _ENVELOPE_ROOM
        taken = 0
        while at_once and taken < len(rows) and (not taken or len(rows[taken].encode()) < room):
            room -= len(rows[taken].encode())
            taken += 1
        number = ""
        if rows[taken:] or not at_once:
            number = f"uuid:{str(uuid.uuid4()).upper()}"
            self._left[number] = rows[taken:]
        end = "" if number else f"<{prefix}:EndOfSequence/>"
        items = f"<{prefix}:Items>{''.join(rows[:taken])}</{prefix}:Items>" if at_once else ""
        goes_on = f"<n:EnumerationContext>{number}</n:EnumerationContext>" if number or verb == "Enumerate" else ""
        body = f'<n:{verb}Response xmlns:n="{ENUMERATION}">{goes_on}{items}{end}</n:{verb}Response>'
        return soap.answer(message, f"{ENUMERATION}/{verb}Response", body)


def _row(instance: Mapping[str, Any], class_: str) -> str:
    """Return an instance as an element of its class, or as a fragment if only some properties were requested."""
    if class_:
        return f'<p:Instance {_XSI} {_CIM} xmlns:p="{RESOURCES}">{_properties(instance, "p:", "cim:")}</p:Instance>'
    return f'<w:XmlFragment {_XSI} xmlns:w="{soap.WSMAN}">{_properties(instance, "", "")}</w:XmlFragment>'


def _properties(instance: Mapping[str, Any], prefix: str, cim: str) -> str:
    return "".join(_property(f"{prefix}{name}", value, prefix, cim) for name, value in instance.items())


def _property(tag: str, value: Any, prefix: str, cim: str) -> str:
    if value is None:
        return f'<{tag} xsi:nil="true"/>'
    if isinstance(value, list):
        return "".join(_property(tag, each, prefix, cim) for each in value)
    if isinstance(value, Mapping) and "is" in value and "text" in value:
        kind = f"{cim}{str(value['is']).capitalize()}"
        return f"<{tag}><{kind}>{escape(str(value['text']))}</{kind}></{tag}>"
    if isinstance(value, Mapping):
        return f"<{tag}>{_properties(value, prefix, cim)}</{tag}>"
    return f"<{tag}>{escape(str(value))}</{tag}>"
