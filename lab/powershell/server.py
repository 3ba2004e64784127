# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The endpoint on one server: IIS with its logon methods, and its responses while Exchange is unavailable."""

import socket
import ssl
import threading
from collections.abc import Callable
from datetime import datetime

from ..protocols.connections import Reset
from ..protocols.http import Request, Response
from ..protocols.ntlm import Accounts
from ..protocols.soap import Message
from ..protocols.tls import principal_of
from ..protocols.winrm import HANDSHAKE, HttpConnection, Service
from .calls import Calls
from .front_end import FrontEnd
from .organization import Organization, Server
from .shells import Shells

UP = "up"
POOL_STOPPED = "pool stopped"
NO_BACK_END = "no back end"
REMOVED = "removed"
DOWN = "down"
#: Responses of IIS itself. The front end returns 500 if it cannot reach the back end [V, "Exchange 2013 Clients not
#: able to connect using Outlook Anywhere", Microsoft's TechNet blogs]. A removed virtual directory: [I].
_REFUSED = {POOL_STOPPED: 503, NO_BACK_END: 500, REMOVED: 404}


class Endpoint(Service):
    """``/PowerShell`` of one server.

    ``offered``: logon methods; by default only Kerberos, as after setup. ``Basic`` is offered only over TLS. ``state``:
    whether Exchange responds (``UP``), only IIS does (``POOL_STOPPED``, ``NO_BACK_END``, ``REMOVED``), or nothing
    (``DOWN``). ``reach``: whether a request of the control node gets through to the server.
    """

    path = "/powershell"
    # Exchange writes a blank after the dashes of a MIME boundary [V].
    blank = " "
    envelope = 512000

    def __init__(
        self,
        organization: Organization,
        server: Server,
        accounts: Accounts,
        trouble: Callable[[], None],
        *,
        offered: tuple[str, ...] = ("Kerberos",),
        state: Callable[[], str] = lambda: UP,
        calls: Calls | None = None,
        lock: threading.Condition | None = None,
        pages: Callable[[Request], Response | None] = lambda request: None,
        waited: Callable[[str], bool] = lambda told: False,
        reach: Callable[[], bool] = lambda: True,
    ) -> None:
        self.organization = organization
        self.server = server
        self.accounts = accounts
        self.trouble = trouble
        self.pages = pages
        self._waited = waited
        self._reach = reach
        self.shells = Shells(organization, server, calls, lock)
        self.front_end = FrontEnd(self, [])
        self._offered = offered
        self._state = state

    @property
    def machine(self) -> str:
        """DNS name of the server."""
        return self.organization.fqdn(self.server)

    def boot(self) -> float | None:
        """Return None while IIS or the network is down, because nothing responds then."""
        return 0.0 if self._reach() and self._state() != DOWN else None

    def date(self) -> datetime:
        """Return the organisation's time."""
        return self.organization.now

    def waited(self, told: str) -> bool:
        """Let the time pass that the client says it has waited."""
        return self._waited(told)

    def logons(self, secure: bool) -> list[str]:
        """Return the logon methods. Basic is never offered without TLS."""
        return [
            'Basic realm="' + self.machine + '"' if name == "Basic" else name
            for name in self._offered
            if secure or name != "Basic"
        ]

    def refusal(self, request: Request) -> Response | None:
        """Return the response of IIS itself while Exchange does not serve, or None if Exchange does."""
        status = _REFUSED.get(self._state())
        return None if status is None else Response(status)

    def page(self, request: Request) -> Response | None:
        """Return the health page of a web protocol, or None for any other address."""
        return self.pages(request)

    def run(self, message: Message, user: str) -> bytes:
        """Run an operation on the user's shells."""
        return self.front_end.behind(message).shells.run(message, user)

    def serves(self) -> bool:
        """Return whether Exchange's shells can be opened here."""
        return self._state() == UP

    def serves_management_shell(self) -> bool:
        """Return whether Microsoft's own shell can use this server.

        After the removal of remote PowerShell it will use another protocol, which is assumed to need IIS as well [U].
        """
        return self._state() in (UP, REMOVED)

    def serve_http(self, connection: socket.socket) -> None:
        """Serve one connection without TLS."""
        if self.boot() is None:
            raise Reset
        HttpConnection(self, connection, secure=False, certificate=None).serve()

    def serve_https(self, connection: socket.socket, context: Callable[[], ssl.SSLContext]) -> None:
        """Serve one connection with TLS."""
        if self.boot() is None:
            raise Reset
        connection.settimeout(HANDSHAKE)
        try:
            secured = context().wrap_socket(connection, server_side=True)
        except ssl.SSLError, TimeoutError:
            return
        with secured:
            secured.settimeout(None)
            HttpConnection(self, secured, secure=True, certificate=principal_of(secured)).serve()
