# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Timeouts, of the service or of a gateway, that a client gets although its request was carried out."""

from ..faults import GATEWAY, TIMEOUT
from .http import Response
from .soap import timed_out

#: Page of HAProxy: well-formed, but no message of WS-Management [V, quoted by its users].
_PAGE = b"<html><body><h1>504 Gateway Time-out</h1>\nThe server didn't respond in time.\n</body></html>\n"


class GatewayTimeout(Exception):
    """A timeout of a gateway in front of the service. The gateway sends its own response."""

    def response(self) -> Response:
        """Return the gateway's page, after which the connection ends."""
        return Response(504, [("Content-Type", "text/html")], _PAGE, close=True)


def raise_late_answer(fault: str | None) -> None:
    """Raise the timeout that a fault of the estate stands for. Other faults have no effect."""
    if fault == TIMEOUT:
        raise timed_out()
    if fault == GATEWAY:
        raise GatewayTimeout
