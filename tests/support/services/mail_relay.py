# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A real SMTP server on loopback, which keeps the mails that it accepts."""

import asyncio
import threading
from collections import Counter
from email import message_from_bytes, policy
from email.message import EmailMessage
from typing import Any

from aiosmtpd.smtp import SMTP

_BUSY = "451 4.7.500 Server busy. Please try again later"


class Relay:
    """Runs inside of ``with``. It refuses the recipient ``nobody@...``. ``options``: those of aiosmtpd's SMTP.

    ``busy``: an address, or DATA -> how many further attempts get a temporary error.
    """

    def __init__(self, **options: Any) -> None:
        self.mails: list[EmailMessage] = []
        self.recipients: list[list[str]] = []
        self.encrypted: list[bool] = []
        self.busy: Counter[str] = Counter()
        self._loop = asyncio.new_event_loop()
        server = self._loop.create_server(
            lambda: SMTP(self, hostname="relay", loop=self._loop, **options), "127.0.0.1", 0
        )
        self._server = self._loop.run_until_complete(server)
        self._thread = threading.Thread(target=self._loop.run_forever, daemon=True)
        self.address = f"127.0.0.1:{self._server.sockets[0].getsockname()[1]}"

    def __enter__(self) -> Relay:
        self._thread.start()
        return self

    def __exit__(self, *error: object) -> None:
        asyncio.run_coroutine_threadsafe(self._close(), self._loop).result(30)
        self._loop.call_soon_threadsafe(self._loop.stop)
        self._thread.join()
        self._loop.close()

    async def _close(self) -> None:
        self._server.close()
        if sessions := asyncio.all_tasks() - {asyncio.current_task()}:
            await asyncio.wait(sessions, timeout=10)

    def _is_busy(self, what: str) -> bool:
        self.busy[what] -= 1
        return self.busy[what] >= 0

    async def handle_RCPT(self, server: Any, session: Any, envelope: Any, address: str, options: Any) -> str:
        if address.startswith("nobody@"):
            return "550 5.1.1 User unknown"
        if self._is_busy(address):
            return _BUSY
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def handle_DATA(self, server: Any, session: Any, envelope: Any) -> str:
        if self._is_busy("DATA"):
            return _BUSY
        self.mails.append(message_from_bytes(envelope.content, policy=policy.default))
        self.recipients.append(envelope.rcpt_tos)
        self.encrypted.append(session.ssl is not None)
        return "250 OK"


def body_of(mail: EmailMessage) -> str:
    """Return the text that a mail program shows."""
    body = mail.get_body(("plain",))
    assert body is not None
    return str(body.get_content()).replace("\r\n", "\n")


def attachments_of(mail: EmailMessage) -> dict[str, str]:
    """Return the text of each attachment by its name."""
    return {str(part.get_filename()): part.get_content().replace("\r\n", "\n") for part in mail.iter_attachments()}
