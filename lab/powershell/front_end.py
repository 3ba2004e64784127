# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Exchange's front end, which assigns a shell to a server, and finds that server again by the client's cookie.

It chooses a server by the version of a mailbox [V, Exchange team blog, "Remote PowerShell Proxying Behavior in Exchange
2013 CU12 and Exchange 2016"]. Without the cookie, a client reaches another server, which does not know the shell [V,
issues of clients]. Name and form of the cookie: [V] recorded for Exchange's other protocols, including the path in
lower case.
"""

import uuid

from ..protocols.http import Response
from ..protocols.late_answers import GatewayTimeout
from ..protocols.soap import TRANSFER, Message
from ..protocols.weather import BOUND
lazy from .server import Endpoint

_COOKIE = "X-BackEndCookie"


class NotSent(GatewayTimeout):
    """The back-end server is unreachable, which the front end reports in plain text [V, quoted by its users]."""

    def __init__(self, front: str, behind: str) -> None:
        super().__init__()
        self._text = (
            f"[ClientAccessServer={front},BackEndServer={behind},RequestId={uuid.uuid4()}]"
            " [FailureCategory=Cafe-SendFailure] Unable to connect to the remote server"
        )

    def response(self) -> Response:
        """Return the front end's own response [R: the status]."""
        return Response(500, [("Content-Type", "text/plain")], self._text.encode())


class FrontEnd:
    """The front end of one server. ``everybody``: all endpoints of the organisation, including its own."""

    def __init__(self, here: Endpoint, everybody: list[Endpoint]) -> None:
        self._here = here
        self._everybody = everybody
        self._bound: dict[str, Endpoint] = {}

    def behind(self, message: Message) -> Endpoint:
        """Return the endpoint that handles a message. A message that opens a shell may get a cookie."""
        sent = dict(each.strip().partition("=")[::2] for each in message.cookie.split(";"))
        bound = self._bound.get(sent.get(_COOKIE, ""))
        if bound is not None and bound.serves():
            return bound
        if bound is not None:
            # The next request reaches another server [U].
            del self._bound[sent[_COOKIE]]
            raise NotSent(self._here.server.name.upper(), bound.machine)
        if message.action == f"{TRANSFER}/Create" and self._here.weather.blows(BOUND):
            free = [each for each in self._everybody if each is not self._here and each.serves()]
            if free:
                number = uuid.uuid4().hex
                self._bound[number] = free[int(self._here.weather.between(BOUND, 0, len(free) - 0.01))]
                message.new_cookie = f"{_COOKIE}={number}; path={self._here.path}; HttpOnly"
                return self._bound[number]
        return self._here
