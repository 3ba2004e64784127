# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The endpoint's shells: WS-Management operations, as Exchange behind IIS responds to them ([MS-WSMV], [MS-PSRP])."""

import base64
import binascii
import threading
import time
import uuid
from collections.abc import Callable
from dataclasses import dataclass, field
from xml.sax.saxutils import escape

from ..protocols import soap
from ..protocols.connections import Reset
from ..protocols.soap import SHELL, TRANSFER, Message
from ..protocols.weather import CALM, FEW
from .calls import Calls
from .message_numbers import Numbers
from .organization import Organization, Server
from .pools import POOL, Pool

RESOURCE = "http://schemas.microsoft.com/powershell/"
CONFIGURATION = "Microsoft.Exchange"
_STATE = f"{SHELL}/CommandState"
#: Shells that one user may have open: PowerShellMaxConcurrency of the default throttling policy [V].
MAX_SHELLS = 18
#: Commands that a shell may have, each until it is closed: MaxConcurrentCommandsPerShell of Windows' own endpoint [V].
#: The limit of Exchange's endpoint is unknown.
MAX_COMMANDS = 1000
_TERMINATE = "/signal/terminate"
#: Real seconds between two checks of a pool that has no output.
_LOOK = 0.1
# Bytes for the envelope around the output, and for the element around each fragment.
_ENVELOPE_ROOM = 2600


@dataclass(eq=False)
class _Shell:
    owner: str
    pool: Pool
    most: int
    pipelines: set[str] = field(default_factory=set)


class Shells:
    """All shells of one server. ``lock`` is held while a cmdlet runs."""

    pool: Callable[..., Pool] = Pool
    """Class of the shells' runspace pools."""

    def __init__(
        self,
        organization: Organization,
        here: Server,
        calls: Calls | None = None,
        lock: threading.Condition | None = None,
    ) -> None:
        self.organization = organization
        self.here = here
        self.calls = calls or Calls()
        self.weather = CALM
        self._shells: dict[str, _Shell] = {}
        self._numbers = Numbers(here.name)
        # psrpcore has no locks of its own.
        self._lock = lock or threading.Condition()
        self._actions = {
            f"{TRANSFER}/Create": self._create,
            f"{TRANSFER}/Delete": self._delete,
            f"{SHELL}/Command": self._command,
            f"{SHELL}/Send": self._send,
            f"{SHELL}/Receive": self._receive,
            f"{SHELL}/Signal": self._signal,
        }

    def run(self, message: Message, user: str) -> bytes:
        """Run an operation. Raises soap.Fault, or Reset if the connection is to break."""
        action = self._actions.get(message.action)
        if action is None:
            # Reading the service's settings is denied, too. Clients continue without them.
            raise soap.access_denied() if message.action == f"{TRANSFER}/Get" else soap.unsupported(message.action)
        with self._lock:
            return action(message, user)

    def open_shells(self, user: str) -> int:
        """Return the number of shells that a user has open."""
        return sum(shell.owner == user for shell in self._shells.values())

    def forget(self) -> None:
        """Remove all shells, because their process has ended. Clients receive the error for an unknown shell."""
        self._shells.clear()

    def _find(self, message: Message, user: str) -> _Shell:
        shell = self._shells.get(message.shell_id.upper())
        if shell is None or shell.owner != user:
            raise soap.shell_not_found(message.shell_id)
        return shell

    def _create(self, message: Message, user: str) -> bytes:
        if message.resource != RESOURCE + CONFIGURATION:
            raise soap.Fault(
                2150858811,
                "w:InvalidResourceURI",
                f"The WS-Management service cannot process the request. Cannot find the {message.resource} session"
                " configuration in the WSMan: drive on the computer. ",
            )
        if user in self.organization.roles and self.organization.roles[user] is None:
            name = user.rpartition("\\")[2]
            raise soap.refused_by_plugin(
                f"[AuthZRequestId={uuid.uuid4()}][FailureCategory=AuthZ-CmdletAccessDeniedException] The user"
                f' "{self.organization.domain}/Users/{name}" isn\'t assigned to any management roles. ',
            )

        if self.open_shells(user) >= MAX_SHELLS:
            raise soap.too_many_shells(MAX_SHELLS)
        body = message.body
        opening = body.findtext(f"{{{RESOURCE[:-1]}}}creationXml") if body is not None else None
        if body is None or not opening:
            raise soap.invalid_parameter("creationXml")

        shell_id = (body.get("ShellId") or str(uuid.uuid4())).upper()
        full = "serializationlevel=full" in message.query.lower()
        allowed = self.organization.roles.get(user)
        pool = self.pool(self.organization, self.here, allowed, self.calls, full=full, numbers=self._numbers)
        pool.take(POOL, _decode(opening), _room(message))
        most = int(self.weather.between(FEW, 20, 200)) if self.weather.blows(FEW) else MAX_COMMANDS
        self._shells[shell_id] = _Shell(user, pool, most)
        resource = f"{RESOURCE}{CONFIGURATION}"

        answer = (
            f"<x:ResourceCreated><a:Address>{soap.ANONYMOUS}</a:Address><a:ReferenceParameters>"
            f'<w:ResourceURI>{resource}</w:ResourceURI><w:SelectorSet><w:Selector Name="ShellId">{shell_id}'
            "</w:Selector></w:SelectorSet></a:ReferenceParameters></x:ResourceCreated>"
            f"<rsp:Shell><rsp:ShellId>{shell_id}</rsp:ShellId><rsp:ResourceUri>{resource}</rsp:ResourceUri>"
            f"<rsp:Owner>{escape(user)}</rsp:Owner><rsp:ClientIP>127.0.0.1</rsp:ClientIP>"
            "<rsp:IdleTimeOut>PT900.000S</rsp:IdleTimeOut><rsp:InputStreams>stdin pr</rsp:InputStreams>"
            "<rsp:OutputStreams>stdout</rsp:OutputStreams><rsp:State>Connected</rsp:State></rsp:Shell>"
        )
        return soap.answer(message, f"{TRANSFER}/CreateResponse", answer)

    def _delete(self, message: Message, user: str) -> bytes:
        self._find(message, user)
        del self._shells[message.shell_id.upper()]
        return soap.answer(message, f"{TRANSFER}/DeleteResponse", "")

    def _command(self, message: Message, user: str) -> bytes:
        shell = self._find(message, user)
        body = message.body
        first = body.findtext(f"{{{SHELL}}}Arguments") if body is not None else None
        if body is None or not first:
            raise soap.invalid_parameter("Arguments")
        if len(shell.pipelines) >= shell.most:
            raise _too_many_commands()
        pipeline = (body.get("CommandId") or str(uuid.uuid4())).upper()
        shell.pipelines.add(pipeline)
        shell.pool.take(pipeline, _decode(first), _room(message))
        content = f"<rsp:CommandResponse><rsp:CommandId>{pipeline}</rsp:CommandId></rsp:CommandResponse>"
        return soap.answer(message, f"{SHELL}/CommandResponse", content)

    def _send(self, message: Message, user: str) -> bytes:
        shell = self._find(message, user)
        for stream in message.body.iterfind(f"{{{SHELL}}}Stream") if message.body is not None else ():
            target = self._target(shell, stream.get("CommandId"))
            shell.pool.take(target, _decode(stream.text or ""), _room(message))
        return soap.answer(message, f"{SHELL}/SendResponse", "<rsp:SendResponse/>")

    @staticmethod
    def _target(shell: _Shell, pipeline: str | None) -> str:
        target = (pipeline or POOL).upper()
        if target != POOL and target not in shell.pipelines:
            raise soap.invalid_parameter("CommandId")
        return target

    def _receive(self, message: Message, user: str) -> bytes:
        shell = self._find(message, user)
        wanted = message.body.find(f"{{{SHELL}}}DesiredStream") if message.body is not None else None
        if wanted is None:
            raise soap.invalid_parameter("DesiredStream")

        target = self._target(shell, wanted.get("CommandId"))
        if target == POOL:
            self._hold(shell, message)
        else:
            self.organization.wait_until(
                lambda: shell.pool.waiting(target) or target in shell.pool.ended, message.timeout
            )

        done = target in shell.pool.ended
        if not shell.pool.waiting(target) and not done:
            raise soap.timed_out()
        identity = f' CommandId="{target}"' if target != POOL else ""

        # Each element has one whole fragment, because some clients do not join parts [V].
        parts = [
            f'<rsp:Stream Name="stdout"{identity}>{base64.b64encode(fragment).decode()}</rsp:Stream>'
            for fragment in shell.pool.send(target, _room(message))
        ]
        if target in shell.pool.lost:
            # The queued data was part of a response that is lost.
            shell.pool.lost.discard(target)
            raise Reset

        if done and not shell.pool.waiting(target):
            parts.append(
                f'<rsp:CommandState{identity} State="{_STATE}/Done"><rsp:ExitCode>0</rsp:ExitCode></rsp:CommandState>'
            )

        content = f"<rsp:ReceiveResponse>{''.join(parts)}</rsp:ReceiveResponse>"
        return soap.answer(message, f"{SHELL}/ReceiveResponse", content)

    def _hold(self, shell: _Shell, message: Message) -> None:
        """Delay a request for the pool's own messages until there is one, or its timeout has passed [V, MS-WSMV].

        This takes real time, as for the client, and none of the estate's time, because nothing there depends on it.
        """
        end = time.monotonic() + message.timeout
        while not shell.pool.waiting(POOL) and message.awaited() and time.monotonic() < end:
            self._lock.wait(_LOOK)
            if shell not in self._shells.values():
                raise soap.aborted()

    def _signal(self, message: Message, user: str) -> bytes:
        shell = self._find(message, user)
        body = message.body
        target = self._target(shell, body.get("CommandId") if body is not None else None)
        shell.pool.stop(target, _room(message))
        if body is not None and body.findtext(f"{{{SHELL}}}Code", "").strip().lower().endswith(_TERMINATE):
            shell.pipelines.discard(target)
        return soap.answer(message, f"{SHELL}/SignalResponse", "<rsp:SignalResponse/>")


def _too_many_commands() -> soap.Fault:
    """Return the fault of Windows Server 2012 R2, which has no number [V: a public issue of pypsrp]."""
    text = (
        "The WS-Management service cannot process the request. The maximum number of concurrent commands per shell has"
        " been exceeded. Retry the request later or raise the Maximum Commands per Shell quota. "
    )
    return soap.Fault(0, "w:InternalError", text, sender=False)


def _room(message: Message) -> int:
    """Return how many bytes of output fit into a response. As Base64 they take a third more."""
    return max(1024, message.envelope_size - _ENVELOPE_ROOM) * 3 // 4


def _decode(text: str) -> bytes:
    try:
        return base64.b64decode(text)
    except binascii.Error as error:
        raise soap.invalid_parameter("Stream") from error
