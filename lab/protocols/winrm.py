# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""WinRM over HTTP: logon of a connection, message encryption, and refusals before any operation."""

import base64
import binascii
import select
import socket
import ssl
import uuid
from abc import ABC, abstractmethod
from collections.abc import Callable
from datetime import UTC, datetime

import spnego

from ..tables import table
from ..windows.systems import TODAY
from . import soap
from .connections import Reset
from .http import BadRequest, Reader, Request, Response
from .late_answers import GatewayTimeout
from .ntlm import KERBEROS_PROTOCOL, PROTOCOL, Accounts, SpnegoError, decrypt, encrypt, encrypted_type
from .tls import principal_of
from .weather import CALM, CLOSED, IDLE, LOGON, Weather
from .winrm_operations import Operations
lazy from ..windows.host import Host
lazy from ..world import World

MUTUAL = "http://schemas.dmtf.org/wbem/wsman/1/wsman/secprofile/https/mutual"
SOAP_TYPE = "application/soap+xml;charset=UTF-8"
#: Simulated seconds that a connection attempt to a stopped host takes at speed 0.
DOWN_COSTS = 10.0
HANDSHAKE = 10.0
#: Seconds of silence after which a connection may be closed; real servers wait longer.
_IDLE = 0.1


class Service(ABC):
    """A WS-Management service over HTTP, as its connections use it."""

    path = "/wsman"
    blank = ""
    """Text between the dashes and the name in a MIME boundary."""

    envelope = soap.MAX_ENVELOPE
    """Largest response that a client may request, in bytes."""

    accounts: Accounts
    trouble: Callable[[], None]
    weather: Weather = CALM

    @property
    @abstractmethod
    def machine(self) -> str:
        """Name of the computer, for faults."""

    @property
    def generation(self) -> str:
        """Version of Windows' web server, for the header ``Server``."""
        return "2.0"

    def version(self, *, told: bool) -> str:
        """Return the versions for Identify. `told`: include that of Windows, after a logon only ([MS-WSMV])."""
        return "OS: 0.0.0 SP: 0.0 Stack: 3.0"

    @abstractmethod
    def boot(self) -> float | None:
        """Return a value that changes with each restart of the service, or None if the service does not respond."""

    @abstractmethod
    def date(self) -> datetime:
        """Return the time for the Date header."""

    def waited(self, told: str) -> bool:
        """Let the time pass that the client says it has waited, and return whether time has passed.

        `told`: the client's header, or empty if it did not send one.
        """
        return False

    @abstractmethod
    def run(self, message: soap.Message, user: str) -> bytes:
        """Run an operation. Raises soap.Fault, or Reset if the connection is to break."""

    def log_off(self, logon: str) -> None:
        """Release everything that belongs only to the logon of a connection that has ended."""
        return None

    def logons(self, secure: bool) -> list[str]:
        """Return the logon methods in the form of the header."""
        return ["Negotiate", "NTLM", *(['Basic realm="WSMAN"'] if secure else [])]

    def page(self, request: Request) -> Response | None:
        """Return the response for another path, which needs no logon, or None.

        Raises Reset if nothing responds there.
        """
        return None

    def refusal(self, request: Request) -> Response | None:
        """Return a response that ends the request before any logon, or None to continue."""
        return None


class WinrmServer(Service):
    """The WinRM service of one host."""

    def __init__(self, world: World, host: Host, accounts: Accounts, trouble: Callable[[], None]) -> None:
        self.world = world
        self.host = host
        self.accounts = accounts
        self.operations = Operations(world, host)
        self.trouble = trouble
        self.weather = self.operations.wmi.weather

    @property
    def machine(self) -> str:
        """Name of the computer, for faults."""
        return self.host.computer_name

    def waited(self, told: str) -> bool:
        """Let the time pass that the client says it has waited."""
        return self.world.waited(self.host.name, told)

    def run(self, message: soap.Message, user: str) -> bytes:
        """Run an operation. Raises soap.Fault, or Reset if the connection is to break."""
        return self.operations.run(message, user)

    def log_off(self, logon: str) -> None:
        """End the logon of a connection, unless a shell that was opened on the connection still uses it."""
        with self.world.clock.lock:
            if not self.operations.shells.keeps(logon):
                self.host.log_off(logon)

    @property
    def generation(self) -> str:
        """1.0 on Server 2003, 2.0 on all later ones [V]."""
        return "2.0" if self.host.os in TODAY else "1.0"

    def serve_http(self, connection: socket.socket) -> None:
        """Serve one connection without TLS."""
        self._attempt()
        HttpConnection(self, connection, secure=False, certificate=None).serve()

    def serve_https(self, connection: socket.socket, context: Callable[[], ssl.SSLContext]) -> None:
        """Serve one connection with TLS."""
        self._attempt()
        connection.settimeout(HANDSHAKE)
        try:
            secured = context().wrap_socket(connection, server_side=True)
        except ssl.SSLError, TimeoutError:
            return
        with secured:
            secured.settimeout(None)
            HttpConnection(self, secured, secure=True, certificate=principal_of(secured)).serve()

    def _attempt(self) -> None:
        """Raise Reset if the host does not respond, after the time that a connection attempt takes."""
        clock = self.world.clock
        with clock.lock:
            clock.now()
            if self.available:
                return
            if not clock.speed:
                clock.sleep(DOWN_COSTS)
        raise Reset

    @property
    def available(self) -> bool:
        """True if the host is up, its WinRM service runs, and the control node's network reaches it."""
        if self.world.mishaps.is_disconnected(self.host.name):
            return False
        return self.host.up and ("WinRM" not in self.host.services or self.host.service_running("WinRM"))

    def version(self, *, told: bool) -> str:
        """Return the versions of WinRM and, if `told` is set, of Windows."""
        system = table("products")["systems"][self.host.os]
        number = f"{system.get('kernel', system['version'])}.{system['build']}" if told else "0.0.0"
        pack = self.host.os_service_pack if told else 0
        return f"OS: {number} SP: {pack}.0 Stack: {'3.0' if self.host.os in TODAY else '2.0'}"

    def boot(self) -> float | None:
        """Return the host's start time, which changes with each restart, or None if the host does not respond."""
        with self.world.clock.lock:
            self.world.clock.now()
            return self.host.boot_time if self.available else None

    def date(self) -> datetime:
        """Return the estate's time, for the Date header.

        A host whose clock is wrong would send its own time. But time passes faster here than for the client, which can
        learn the estate's time only from this header.
        """
        return datetime.fromtimestamp(self.world.clock.now(), UTC)


class HttpConnection:
    """One connection. NTLM authenticates a connection, not a request."""

    def __init__(self, server: Service, connection: socket.socket, *, secure: bool, certificate: str | None) -> None:
        self.server = server
        self.connection = connection
        self.secure = secure
        self.certificate = certificate
        self.boot = server.boot()
        self.context: spnego.ContextProxy | None = None
        self.user: str | None = None
        self.logon = f"connection-{uuid.uuid4()}"
        self.protocol = PROTOCOL
        self.query = self.cookie = self.new_cookie = ""
        self.answered = False
        """True if a client has received a response since its logon."""

    def serve(self) -> None:
        """Respond to requests until one side closes the connection."""
        try:
            self._serve()
        finally:
            self.server.log_off(self.logon)

    def _serve(self) -> None:
        reader = Reader(self.connection)
        while True:
            request: Request | None = None
            try:
                request = reader.read()
                if request is None:
                    return
                response = self._handle(request)
            except BadRequest as error:
                response = Response(error.status, close=True)
            if request and (request.version == "HTTP/1.0" or request.headers.get("connection", "").lower() == "close"):
                response.close = True
            date = self.server.date()
            self._still_there()
            response.close = response.close or (self.answered and self.server.weather.blows(CLOSED))
            self.connection.sendall(response.pack(date, self.server.generation))
            if response.close or (self.answered and self.server.weather.blows(IDLE) and not self._asked_soon()):
                return

    def _handle(self, request: Request) -> Response:
        """Respond to a request. An error of the lab itself is reported, and the client still gets a response."""
        self._still_there()
        try:
            return self._answer(request)
        except BadRequest, Reset:
            raise
        except GatewayTimeout as late:
            return late.response()
        except Exception:
            self.server.trouble()
            return Response(500, close=True)

    def _asked_soon(self) -> bool:
        """Return whether another request has already arrived, because such a connection is not idle."""
        # TLS may have read the request already, which cannot be seen here.
        return self.secure or bool(select.select([self.connection], [], [], _IDLE)[0])

    def _awaits_answer(self) -> bool:
        """Return whether the client still waits for its response. Meanwhile it sends nothing, unless it disconnects."""
        return not select.select([self.connection], [], [], 0)[0]

    def _still_there(self) -> None:
        """Raise Reset if the host has stopped or restarted since the connection began."""
        if self.boot is None or self.server.boot() != self.boot:
            raise Reset

    def _answer(self, request: Request) -> Response:
        path, _mark, self.query = request.target.partition("?")
        self.cookie = request.headers.get("cookie", "")
        self.new_cookie = ""
        if path.rstrip("/").lower() != self.server.path:
            return self.server.page(request) or Response(404)

        if request.method == "POST":
            # Also before a refusal, or time would stand still for a client that waits for its end.
            self.server.waited(request.headers.get("x-rehearsal-waited", ""))
        refused = self.server.refusal(request)
        if refused:
            return refused
        if request.method != "POST":
            return Response(405, [("Allow", "POST")])
        if request.headers.get("wsmanidentify", "").lower() == "unauthenticated":
            return self._operate(request, None)

        authorization = request.headers.get("authorization", "")
        headers: list[tuple[str, str]] = []
        if authorization:
            refused, headers = self._log_on(authorization)
            if refused:
                return refused
        elif self.answered and self.server.weather.blows(LOGON):
            self.user = None
            self.context = None
            self.answered = False

        if self.user is None:
            return self._challenge()
        if not request.body:
            return Response(200, headers)

        response = self._operate(request, self.user)
        self.answered = True
        response.headers += headers
        if self.new_cookie:
            response.headers.append(("Set-Cookie", self.new_cookie + ("; secure" if self.secure else "")))
        return response

    def _challenge(self, token: str = "") -> Response:
        """Return a 401 with the logon methods, or with a token to continue a logon."""
        if token:
            return Response(401, [("WWW-Authenticate", token)])
        return Response(401, [("WWW-Authenticate", scheme) for scheme in self.server.logons(self.secure)])

    def _log_on(self, authorization: str) -> tuple[Response | None, list[tuple[str, str]]]:
        """Continue a logon. Return a response that ends the request, or None, and the headers for another response."""
        if authorization == MUTUAL:
            self.user = self.server.accounts.canonical(self.certificate) if self.secure else None
            return (None if self.user else self._challenge()), []
        scheme = authorization.partition(" ")[0]
        if scheme.lower() not in [offered.partition(" ")[0].lower() for offered in self.server.logons(self.secure)]:
            return self._challenge(), []

        try:
            token = base64.b64decode(authorization[len(scheme) :].strip(), validate=True)
        except binascii.Error, ValueError:
            return Response(400), []

        if scheme.lower() == "basic":
            name = token.decode("utf-8", "replace").partition(":")[0]
            self.user = self.server.accounts.check(name, token.decode("utf-8", "replace")[len(name) + 1 :])
            return (None if self.user else self._challenge()), []

        self.protocol = KERBEROS_PROTOCOL if scheme.lower() == "kerberos" else PROTOCOL
        if self.context is None or self.context.complete:
            self.context = self.server.accounts.context()
            self.user = None
            self.logon = f"logon-{uuid.uuid4()}"

        try:
            answer = self.server.accounts.step(self.context, token)
        except SpnegoError:
            self.context = None
            return self._challenge(), []

        back = f"{scheme} {base64.b64encode(answer).decode()}" if answer else ""
        if not self.context.complete:
            return self._challenge(back), []
        self.user = self.server.accounts.canonical(self.context.client_principal)
        if self.user is None:
            return self._challenge(), []
        return None, ([("WWW-Authenticate", back)] if back else [])

    def _operate(self, request: Request, user: str | None) -> Response:
        """Read the message, run its operation, and return the response, encrypted if the request was."""
        kind = request.headers.get("content-type", "")
        sealed = kind.lower().startswith("multipart/encrypted")
        content = request.body
        if sealed:
            if self.context is None:
                return Response(400)
            try:
                content = decrypt(self.context, content)
            except ValueError:
                return Response(400)
        elif user and not self.secure:
            # AllowUnencrypted=false: Windows responds with an empty 500 [R]
            return Response(500)
        status, answer = self._run(content, user)
        if sealed and self.context is not None:
            body = encrypt(self.context, answer, self.protocol, self.server.blank)
            return Response(status, [("Content-Type", encrypted_type(self.protocol))], body)
        return Response(status, [("Content-Type", SOAP_TYPE)], answer)

    def _run(self, content: bytes, user: str | None) -> tuple[int, bytes]:
        try:
            message = soap.parse(content, self.server.envelope)
        except ValueError as error:
            if user is None:
                raise BadRequest from error
            return 500, soap.fault(soap.Message("", "", ""), soap.invalid_xml(), self.server.machine)

        if message.identify:
            return 200, soap.identity(self.server.version(told=user is not None))
        if user is None:
            raise BadRequest(401)

        message.query = self.query
        message.cookie = self.cookie
        message.logon = self.logon
        message.awaited = self._awaits_answer

        # Responses of Windows Server 2016 name their activity, but not all of its faults do [V, recordings].
        message.traced = self.server.generation != "1.0"
        try:
            if message.strange:
                raise soap.not_understood(message.strange)
            if message.too_small:
                raise soap.answer_too_small()
            return 200, self.server.weather.operate(message, lambda: self.server.run(message, user))
        except soap.Fault as problem:
            return 500, soap.fault(message, self.server.weather.worded(problem), self.server.machine)
        finally:
            self.new_cookie = message.new_cookie
